/** The metrics of how the processes of services stop, start and survive. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'

const say = message.lifeCycle.metrics

const of = (unit: 'count' | 'duration', help: Message) =>
  ({ unit, help, needs: ['services'], narrowedBy: ['fault'] }) as const

export const lifeCycleMetrics = {
  exits: of('count', say.exits),
  'exits.final': of('count', say.finalExits),
  'shutdown.dropped': of('count', say.dropped),
  'shutdown.killed': of('count', say.killed),
  'startup.errors': of('count', say.startErrors),
  'startup.time': of('duration', say.startTime),
  'workers.resumed': of('duration', say.resumed),
  'feeds.resumed': of('duration', say.feedsResumed),
}
export type LifeCycleMetric = keyof typeof lifeCycleMetrics

export const isOfLifeCycle = (metric: string): metric is LifeCycleMetric => Object.hasOwn(lifeCycleMetrics, metric)
