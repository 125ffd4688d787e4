/** `node callee.mjs [IDLE_MS]` answers every request at once. It closes a connection that was idle for that long. */
import { serve } from './serve.mjs'

Object.assign(serve({}), { keepAliveTimeout: Number(process.argv[2] ?? 0), keepAliveTimeoutBuffer: 0 })
