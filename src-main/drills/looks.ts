/** Asks a node for its log, its status or its metrics, as an operator would. */
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import type { DrillView } from '@shared/vocabulary/drills'
import { readableLog } from '../lab/processes/logs'
import type { Run } from '../run/run'

const ANSWER_WITHIN_MS = 2_000
const LOG_CHARACTERS = 40_000

export async function lookAt(run: Run, plan: Plan, at: DrillView, node: string): Promise<Text> {
  const { http, logFile } = run.nodeAccess(node)
  if (at === 'node-log') return readableLog(logFile).slice(-LOG_CHARACTERS)
  const ofSystem = run.statusOf(node)
  if (ofSystem) return ofSystem.answer
  try {
    const { url, isPost } = requestFor(plan, at, http)
    const response = await fetch(url, {
      ...(isPost ? { method: 'POST', body: '{}' } : {}),
      signal: AbortSignal.timeout(ANSWER_WITHIN_MS),
    })
    return await response.text()
  } catch (error) {
    return error instanceof DOMException
      ? message.debriefs.errors.noAnswerWithin(node, ANSWER_WITHIN_MS / 1000)
      : message.debriefs.errors.noAnswer(node, messageOf(error instanceof Error && error.cause ? error.cause : error))
  }
}

/** Returns the command that shows the same in a terminal; null = there is none. */
export function commandToLookAt(run: Run, plan: Plan, at: DrillView, node: string): string | null {
  const { http, logFile } = run.nodeAccess(node)
  if (at === 'node-log') return `tail -f '${logFile}'`
  const ofSystem = run.statusOf(node)
  if (ofSystem) return ofSystem.command || null
  const { url, isPost } = requestFor(plan, at, http)
  return `curl ${isPost ? "-d '{}' " : ''}${url}`
}

/** The status of etcd needs a POST request. */
function requestFor({ cluster }: Plan, at: DrillView, http: number): { url: string; isPost: boolean } {
  const isPost = at === 'status' && cluster.system === 'etcd'
  return { url: `http://127.0.0.1:${http}/${isPost ? 'v3/maintenance/status' : at}`, isPost }
}
