/**
 * Entry point of the judge's thread: waits for one run, judges it, sends the result, and ends. An exception arrives in
 * the parent as `error`.
 */
import { once } from 'node:events'
import { parentPort } from 'node:worker_threads'
import { openStore } from '../../store/store'
import { judge } from './judge'
import type { JudgeJob } from './judge-in-worker'

if (parentPort === null) throw new Error('judge: this file runs only as a worker thread; call judgeInWorker')
const [{ database, run, plan, budgetMs }] = (await once(parentPort, 'message')) as [JudgeJob]
const store = openStore(database)
const model = judge(store.openRecords(run), plan, budgetMs === undefined ? {} : { budgetMs })
store.close()
parentPort.postMessage(model)
