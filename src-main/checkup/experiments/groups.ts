/**
 * A group breaks many links or services in one run, and stands in for the experiments that break one each. Most systems
 * pass it. Otherwise its records name the causes, or point at some of its members, whose runs then tell them.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import type { Report } from '@shared/run/report'
import { MARGIN_MS } from '../base-plan'
import { isBystander } from '../facts/uses'
import { always, withoutMeasured } from './expectations'
import { type EarlierResults, type Experiment, experimentRank, type GroupId, judgedKeys, single } from './experiment'
import { startMsOf, wholeSeconds } from './lengths'
import { afterFacts } from './measured'
import { startEntries, startLengthMs } from './starts'
import { type Member, suspectsIn } from './suspects'

const say = message.linkExperiments.names

type Grouping = (id: GroupId, members: Member[]) => Omit<Experiment, 'service'>

const GROUPS: Record<GroupId, Grouping> = {
  'all-dead-connections': onLinks((services) => say.allDeadConnections(services)),
  'all-stores-failing': onLinks((services) => say.allResetting(services)),
  'all-apis-failing': onLinks((services) => say.allFailing(services)),
  'all-restart': restart,
  'all-outage': (id, members) => ({ ...onLinks((services) => say.allAway(services))(id, members), kind: 'outage' }),
}

export const isGroup = (id: string): boolean => Object.hasOwn(GROUPS, id)

/** Returns the experiments and then their groups. A member needs a run only if it is alone, or if its group points at it. */
export function inGroups(all: readonly Experiment[], plan: Plan, seen: EarlierResults): Experiment[] {
  const needed = new Map<Experiment, Pick<Experiment, 'rank'>>()
  const groups = (Object.keys(GROUPS) as GroupId[]).flatMap((id): Experiment[] => {
    const members = all.filter((one): one is Member => one.group?.id === id)
    if (members.length === 0) return []
    const isAlone = members.length === 1
    const own = { service: null, members: members.map((one) => one.id), onlyIfNamed: isAlone, whyUnmet: whyTooMany }
    const group = { ...GROUPS[id](id, members), ...own, ...afterFacts({ plan }) }
    const { followers, ...rest } = isAlone ? { followers: members } : followersOf(group, members, plan, seen)
    // An only member has its turn right after the groups that are as likely to find something as its own.
    const rank = Math.min(experimentRank(members[0]!), experimentRank(group) + 1)
    for (const member of followers) needed.set(member, isAlone ? { rank } : {})
    return [{ ...group, ...rest }]
  })
  return [
    ...all.map((one) => (one.group ? { ...one, onlyIfNamed: !needed.has(one), ...needed.get(one) } : one)),
    ...groups,
  ]
}

/**
 * One more run of the group confirms all the weaknesses that its records name. If they are those of a single member, a
 * run of that one takes no longer, and its plan is simpler.
 */
function followersOf(
  group: Experiment,
  members: Member[],
  plan: Plan,
  seen: EarlierResults,
): Pick<Experiment, 'blamesMembers'> & { followers: Member[] } {
  const reports = seen.runs.get(group.id)
  if (reports === undefined) return { followers: [] }
  if (reports.length === 0) return { followers: members }
  const suspects = reports.flatMap((report) => suspectsIn(report, members, plan, seen))
  const open = reports.flatMap((report) => suspectsIn(report, members, plan, seen, seen.blamedIn?.(report, group)))
  const blamed = members.filter((one) => suspects.includes(one) && !open.includes(one))
  return blamed.length > 1 ? { followers: open, blamesMembers: true } : { followers: suspects }
}

/** Starting many services at once can stall a small computer. The members then run instead. */
const whyTooMany = ({ valid }: Report): Message | null => (valid ? null : message.linkExperiments.tooMany)

const linksOf = (members: readonly Member[]): string[] => members.flatMap(({ group }) => group.links)

const servicesOf = (members: readonly Member[]): string[] => [...new Set(members.map(({ service }) => service!))]

/** The fault of the members acts on all their links. Only the requests that use none of their services have to work. */
function onLinks(nameOf: (services: string[]) => Message): Grouping {
  return (id, members) => ({
    ...single(id, { ...judgedKeys(members[0]!)!, target: linksOf(members).join(', ') }),
    name: nameOf(servicesOf(members)),
    kind: 'together',
    demand: { kind: 'recovery' },
    links: linksOf(members),
    lengthMs: members[0]!.lengthMs,
    expect: (trial) => {
      const { timeouts } = trial
      const isSpared = (op: string): boolean =>
        timeouts !== null && members.every(({ service }) => isBystander(timeouts, op, service!))
      return [
        ...withoutMeasured(always(trial), null, trial),
        ...members[0]!.expect(trial).filter(({ metric, op }) => op && metric !== 'wrong_answers' && isSpared(op)),
        ...members
          .flatMap((member) => member.expect(trial))
          .filter(({ metric, link }) => metric === 'connections' && linksOf(members).includes(link!)),
      ]
    },
  })
}

/** The services crash together, and each starts without the dependencies that it used in its first start. */
function restart(id: GroupId, members: Member[]): Omit<Experiment, 'service'> {
  const [services, links] = [servicesOf(members), linksOf(members)]
  const singlePoints = members.flatMap(({ demand, onlyReplica }) => (demand.kind === 'return' && onlyReplica) || [])
  return {
    id,
    name: say.allRestart(services, links.length > 0),
    kind: 'together',
    entries: startEntries(id, services.join(', '), links),
    demand: { kind: 'restart' },
    singlePoints,
    lengthMs: ({ control }) => {
      const startsMs = services.map((name) => startMsOf(name, control))
      // They share the processors, of which there are at least two.
      const togetherMs = Math.max(...startsMs, startsMs.reduce((sum, ms) => sum + ms, 0) / 2)
      return startLengthMs(wholeSeconds(togetherMs + MARGIN_MS))
    },
    expect: (trial) => [...withoutMeasured(always(trial), null, trial), { metric: 'exits', fault: id, is: '== 0' }],
  }
}
