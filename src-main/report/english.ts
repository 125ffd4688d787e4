/** Renders in a thread the formats that scripts read, because a process has only one language. */
import { parentPort, workerData } from 'node:worker_threads'
import { unpacked } from '@shared/languages/text'
import { type ScriptTask, scriptFormats } from './for-scripts'

const { format, input } = workerData as ScriptTask
parentPort?.postMessage((scriptFormats[format] as (...input: unknown[]) => string)(...unpacked(input)))
