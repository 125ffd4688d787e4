/** Passes each request on to api. */
import { attempts, call, has, serve } from './http.mjs'

const TIMEOUT_MS = has('short-outer-timeout') ? 600 : 1900

serve((method, path) =>
  attempts(
    has('layered-retries') ? 3 : 1,
    ({ status }) => status === 503,
    () => call(method, process.env.API_URL + path, TIMEOUT_MS),
  ),
)
