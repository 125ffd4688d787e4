/** The texts of the check-up: its experiments, what users would notice, its page, its verb and its screen. */
import type { FindingKind, RowState } from '../../vocabulary/checkup'
import { listed, plural } from './grammar'
import { duration, roughShare, share } from './numbers'

type Role = 'leader' | 'follower' | 'node'
const the: Record<Role, string> = { leader: 'The leader', follower: 'A follower', node: 'A node' }

/** "`order` requests", or "requests" if they have no names */
const requestsOf = (names: string[]): string => (names.length === 0 ? 'requests' : `${listed(names)} requests`)
const others = (names: string[]): string => (names.length === 0 ? '' : `; ${listed(names)} kept working`)

const counted: Record<FindingKind, string> = {
  'lost-writes': 'lost writes',
  'done-twice': 'work done twice',
  'half-done': 'work half done',
  'stale-reads': 'stale reads',
  'no-recovery': 'no recovery',
  'wrong-answers': 'wrong answers',
  outage: 'outage',
  degraded: 'degraded service',
}

interface Counts {
  faults: number
  states: Partial<Record<RowState, number>>
  found: Partial<Record<FindingKind, number>>
  unconfirmed: number
  /** the faults that showed only expected weaknesses; absent in the results of earlier versions */
  expected?: number
  /** runs without a load have tried further faults */
  isBesideOthers?: boolean
}

/**
 * @param mostMs null = about as long for each name
 * @param beyondMs since the end of the fault; null = the outage ended earlier
 */
function outageOf(
  names: string[],
  ms: number,
  mostMs: number | null,
  beyondMs: number | null,
  unaffected: string[],
): string {
  const end = beyondMs ? `${duration(beyondMs)} after` : 'when'
  return `For ${duration(ms)}${mostMs === null ? '' : ` to ${duration(mostMs)}`}, no ${requestsOf(names)} succeeded in time${beyondMs === null ? '' : `, and service returned only ${end} the fault had ended`}${others(unaffected)}.`
}

export const checkups = {
  title: (system: string) => `Check-up of ${system}`,

  description: {
    help: {
      keepsWrites: 'false: the system may lose acknowledged writes, as a cache may',
      freshReads: 'false: a read may return an outdated value',
      within: 'time limit for a good answer',
      outage: 'how long requests may fail when a node does',
      waits: 'how long users may wait for an error when a dependency is broken',
      prevents: 'the kind of finding that these settings may prevent',
      in: 'the experiments in which to try them; default: all',
    },
    unknownName: (name: string, known: string[]) => `there is no service "${name}", only ${listed(known)}`,
    noSetting: 'a remedy needs at least one setting with its value',
  },

  experiments: {
    control: 'No fault',
    briefly: (experiment: string, ms: number) => `${experiment}, for only ${duration(ms)}`,
    ofRole: {
      crash: (role: Role) => `${the[role]} crashes`,
      freeze: (role: Role) => `${the[role]} freezes`,
      isolate: (role: Role) => `${the[role]} is isolated`,
      deaf: (role: Role) => `${the[role]} can send, but not receive`,
      mute: (role: Role) => `${the[role]} can receive, but not send`,
      partial: (role: Role) => `${the[role]} loses one ${role === 'node' ? 'other node' : 'follower'}`,
      delayed: (role: Role, ms: number) => `${the[role]} has ${duration(ms)} of delay on its links`,
    },
    ofDependency: {
      down: (service: string) => `${service} is down`,
      silent: (service: string) => `${service} doesn’t answer`,
      delayed: (service: string, ms: number) => `${service} answers ${duration(ms)} later`,
      failing: (service: string, status = '503') => `${service} answers ${status}`,
      resetting: (service: string) => `${service} resets connections`,
    },
    dies: (node: string) => `${node} crashes`,
    roleDies: (service: string, role: string) => `${role === 'leader' ? 'The' : 'A'} ${role} of ${service} crashes`,
    inService: {
      freeze: (service: string, role: Role) => `${the[role]} of ${service} freezes`,
      isolate: (service: string, role: Role) => `${the[role]} of ${service} is isolated`,
      deaf: (service: string, role: Role) => `${the[role]} of ${service} can send, but not receive`,
      mute: (service: string, role: Role) => `${the[role]} of ${service} can receive, but not send`,
      partial: (service: string, role: Role) => `${the[role]} of ${service} loses one follower`,
      delayed: (service: string, role: Role, ms: number) =>
        `${the[role]} of ${service} has ${duration(ms)} of delay on its links`,
      rollingRestart: (service: string) => `Rolling restart of ${service}`,
      powerCut: (service: string) => `All nodes of ${service} lose power`,
    },
    rollingRestart: 'Rolling restart',
    powerCut: 'All nodes lose power',
  },

  noticed: {
    lost: (writes: number, wasSilent: boolean) =>
      `${plural(writes, 'acknowledged write was', 'acknowledged writes were')} lost${wasSilent ? ', although no write failed' : ''}.`,
    stale: 'Clients read values that were outdated, or that no order of the writes explains.',
    notBack: (ms: number) => `Requests still failed ${duration(ms)} after the fault had ended.`,
    backLate: (ms: number) => `Requests failed for another ${duration(ms)} after the fault had ended.`,
    /** Check-ups that earlier versions have stored refer to this. */
    outage: (names: string[], ms: number, isUntilHealed: boolean, unaffected: string[]) =>
      outageOf(names, ms, null, isUntilHealed ? 0 : null, unaffected),
    outageOf,
    outageAfter: (names: string[], ms: number) =>
      `Service went on during the fault. When it had ended, no ${requestsOf(names)} succeeded in time for ${duration(ms)}.`,
    badSeconds: (names: string[], ratio: number) =>
      `Some ${requestsOf(names)} failed or were late ${ratio === 1 ? 'throughout the fault' : `in ${roughShare(ratio)} of the seconds of the fault`}.`,
    partly: (names: string[], ratio: number) => `${roughShare(ratio)} of the ${requestsOf(names)} failed or were late.`,
    hangs: (names: string[], ms: number) =>
      `Some ${requestsOf(names)} hung for ${duration(ms)} or more instead of failing quickly.`,
    storm: (link: string, factor: number) =>
      `${link} carried ${factor.toLocaleString('en')} times as many calls as usual.`,
    works: (requests: number, ratio: number) => `${share(ratio)} of ${plural(requests, 'request')} were good.`,
    nothing: 'Every request was good.',
    slower: (name: string, ms: number, usualMs: number) =>
      `${name} stayed good, but typically took ${duration(ms)} instead of ${duration(usualMs)}.`,
    almostNothing: 'Only single requests failed or were late.',
    back: (ms: number) => `Service was back after ${duration(ms)}.`,
    away: (ms: number, afterMs: number) =>
      `Requests failed for ${duration(ms)}, until ${duration(afterMs)} after the restart.`,
    singlePoint: (service: string) => `${service} has only one replica, so it is a single point of failure.`,
    wrong: (names: string[], count: number, example: string | null) =>
      `${listed(names)} got ${plural(count, 'answer')} that claimed success but ${count === 1 ? 'was' : 'were'} wrong${example === null ? '' : ` (${example})`}.`,
    refusedAfterwards: (name: string, count: number, error: string, isLowerBound: boolean) =>
      `Afterwards, ${isLowerBound ? 'at least ' : ''}${plural(count, `${name} request`)} got “${error}”, which none did without a fault.`,
    gaps: (ms: number) => `The longest time without a good answer was ${duration(ms)}.`,
    during: (affected: [name: string, ratio: number][], unaffected: string[]) =>
      `${listed(affected.map(([name, ratio]) => `${roughShare(ratio)} of the ${name} requests`))} failed or were late during the fault${others(unaffected)}.`,
    noLossSeen: 'No write was lost, which doesn’t prove that none can be.',
    checksHeld: 'The checks found no loss, which doesn’t prove that there can be none.',
    lossNotChecked: 'Whether writes were lost was not checked.',
  },

  rows: {
    afterControl: 'The run without a fault did not pass.',
    unusedLinks: (links: string[]) => `No request used ${listed(links)} in the run without a fault.`,
    onlySlow: (names: string[], ratio: number) =>
      `Nothing could be measured: up to ${roughShare(ratio)} of the ${requestsOf(names)} took too long without a fault. Either this computer is too busy, or the system is too slow for its time limit. Close other programs, lower the load with --set "load[0].rate=10/s", or raise “promises.within”.`,
    noLinks: 'No request goes to this service, and it has no link to another one.',
    impossible: (why: string) => `Not possible on this system: ${why}.`,
    notShown: (why: string) => `The fault had no confirmed effect: ${why}`,
    badBefore: (good: number) => `The system was still bad before the fault: ${share(good)} of the requests were good.`,
    noValue: (name: string) => `The records give no value for ${name}.`,
    notReached: (nodes: string[]) => `The time was over before ${listed(nodes)} had been restarted.`,
  },

  summary: {
    broken: (why: string) => `Nothing was judged under load, because the run without a fault did not pass. ${why}`,
    failsAlone: (what: string) => `The system fails even without a fault, so no fault was tried under load. ${what}`,
    onlyControl: (what: string) => `Only the run without a fault was selected. ${what}`,
    noRun: 'The run without a fault has not been judged yet.',
    tally: ({ faults, states, found, unconfirmed, expected = 0, isBesideOthers }: Counts) => {
      const { survived = 0, promised = 0, unavoidable = 0, waiting = 0 } = states
      const unknown = (states.unknown ?? 0) + (states.unverified ?? 0)
      const { 'single-point': single = 0, 'not-exercised': unexercised = 0, 'not-tried': notTried = 0 } = states
      const { 'nothing-new': nothingNew = 0 } = states
      const met = faults - waiting - unexercised
      const findings = Object.entries(counted).flatMap(([kind, name]) => {
        const count = found[kind as FindingKind]
        return count ? `${name} (${count})` : []
      })
      const noticed = single + promised + unavoidable + expected
      const lead = waiting > 0 ? 'So far, the' : isBesideOthers ? 'Under load, the' : 'The'
      const outcome =
        noticed > 0 && waiting === 0 && survived + noticed + unknown + notTried === met
          ? `No weakness was found${isBesideOthers ? ' under load' : ''}, but users noticed ${noticed} of ${plural(survived + noticed, 'fault')}.`
          : `${lead} system survived ${survived} of ${plural(met, 'fault')}.`
      return [
        met > (states.unverified ?? 0) && outcome,
        findings.length > 0 && `Confirmed findings: ${findings.join(', ')}.`,
        unconfirmed > 0 && `${plural(unconfirmed, 'finding is', 'findings are')} not confirmed.`,
        single > 0 && `${plural(single, 'crash', 'crashes')} hit a single point of failure.`,
        nothingNew > 0 && `${nothingNew} made requests fail without showing anything new.`,
        expected > 0 && `${expected} made requests fail as expected.`,
        promised > 0 && `${promised} made requests fail within the limits.`,
        unavoidable > 0 && `${unavoidable} caused an unavoidable outage.`,
        unexercised > 0 &&
          `${plural(unexercised, met > 0 ? 'other fault' : 'fault')} ${unexercised === 1 ? 'was' : 'were'} not exercised.`,
        unknown > 0 && `${unknown} could not be judged.`,
        notTried > 0 && `${notTried} could not be tried.`,
        waiting > 0 && `${plural(waiting, 'fault has', 'faults have')} not been tried yet.`,
      ]
        .filter(Boolean)
        .join(' ')
    },
  },

  page: {
    headlines: { passed: 'WEAKNESSES FOUND', failed: 'SEVERE FINDINGS', open: 'INCONCLUSIVE' },
    noFindings: 'NO FINDINGS',
    incomplete: 'INCOMPLETE',
    findings: {
      'lost-writes': 'Lost writes',
      'done-twice': 'Done twice',
      'half-done': 'Half done',
      'stale-reads': 'Stale reads',
      'no-recovery': 'No recovery',
      'wrong-answers': 'Wrong answers',
      outage: 'Outage',
      degraded: 'Degraded',
    } as Record<FindingKind, string>,
    states: {
      'single-point': 'Single point of failure',
      unknown: 'Inconclusive',
      unverified: 'Not judged',
      unavoidable: 'Unavoidable outage',
      'nothing-new': 'Nothing new',
      promised: 'Within limits',
      survived: 'Survived',
      'not-exercised': 'Not exercised',
      waiting: 'Waiting',
      'not-tried': 'Not tried',
    } as Record<Exclude<RowState, 'found'>, string>,
    columns: { experiment: 'Experiment', result: 'Result', runs: 'Runs', noticed: 'What users would notice' },
    experiments: 'Experiments',
    seen: (seen: number, of: number) => `${seen} of ${of}`,
    took: (time: string, runs: number) => `${plural(runs, 'run')} in ${time}`,
    details: 'What was found?',
    confirmed: (seen: number, of: number) => `Confirmed: seen in ${seen} of ${plural(of, 'run')}.`,
    unconfirmed: (seen: number, of: number) => `Not confirmed: seen in ${seen} of ${plural(of, 'run')}.`,
    works: 'Works',
    asExpected: 'As expected',
    unused: (links: string[]) =>
      `No request used ${listed(links)}. Add a request that does, or check its address in the description.`,
    limit: (time: string) => `An answer is late, or not in time, after ${time}.`,
    run: 'Result and film: ',
    prevents: (settings: string, runs: number) => `With ${settings}, this happened in none of ${plural(runs, 'run')}.`,
    prevented: (settings: string) => `Prevented by ${settings}.`,
    leaves: (finding: string) => `These runs had another finding: ${finding.toLowerCase()}.`,
    fails: (settings: string) => `${settings} did not prevent it.`,
    unclear: (settings: string) => `The runs with ${settings} don’t show whether that prevents it.`,
    plan: 'A plan that reproduces it',
    method: 'How was it judged?',
    promises: 'Limits',
    keepsWrites: 'No acknowledged write is lost.',
    freshReads: 'Reads return the latest write.',
    checksHold: (names: string[]) => `These checks hold after each experiment: ${listed(names)}.`,
    dataUnchecked:
      'The data was not checked: the system promises nothing about it, or its requests can’t read it back. A description can declare checks.',
    within: (time: string) => `A good answer comes within ${time}.`,
    outage: (time: string) =>
      `Requests fail for at most ${time}, unless the description says that they need what is broken.`,
    waits: (time: string) => `Users wait at most ${time} for an error.`,
    change: 'A description sets its own limits under “promises”: see `faultline handbook checkup`.',
    lengths: 'Faults and runs',
    reaction: (reaction: string, fault: string) =>
      `The system needed ${reaction} to replace a dead node, so faults on nodes last ${fault}.`,
    noReaction: (fault: string) => `No failover was measured, so faults last ${fault}.`,
    withoutLoad:
      'The timeouts and call by call send one request at a time, so every call belongs to it. They confirm their findings within their own run.',
    fresh:
      'Under load, a finding is confirmed when two runs have shown it, and one of them had a fresh system. A proof, such as a lost write, needs only the fresh one.',
    limits: 'An experiment without a finding ran once. That doesn’t prove that the system always survives its fault.',
  },

  changes: {
    title: (a: string, b: string) => (a === b ? `${a}: what changed` : `${a} and ${b}`),
    columns: { before: 'Before', after: 'After', change: 'Change' },
    kinds: { worse: 'Worse', better: 'Better', unclear: 'Unclear', same: 'Same' },
    headlines: { worse: 'WORSE', better: 'BETTER', mixed: 'MIXED', same: 'NO CHANGE', unclear: 'UNCLEAR' },
    sentence: (worse: number, better: number, same: number, unclear: number) =>
      `${plural(worse, 'experiment')} got worse, ${better} got better, and ${same} had the same result.${unclear === 0 ? '' : ` ${unclear} can’t be compared: a finding is not confirmed, or a result is missing.`}`,
    otherPromises: 'The two check-ups held the system to different limits.',
    pairsOnly: 'A check-up can be compared with exactly one other check-up.',
  },

  errors: {
    nothingSelected: (pattern: string) => `--only ${pattern} selects no experiment.`,
    experiments: (ids: string[]) => `The experiments are ${listed(ids)}.`,
    ifGrpc: 'A gRPC server gets more of them. If a service is one, add speaks: grpc to it.',
    notFound: (id: string) => `There is no check-up ${id}.`,
    cutOff: (id: string) => `The check-up ${id} is in progress, or was cut off.`,
    continue: 'Start the same check-up again to continue it.',
    ownValue: (path: string) => `The check-up sets ${path} itself, for each experiment.`,
    otherValues: 'Use --set for the settings of the system, and for cluster, load, slos and phases.warmup.',
  },

  verb: {
    summary: 'try what usually goes wrong, and say what a system survives',
    notes:
      'Without SYSTEM, it lists the recorded check-ups. `faultline compare ID ID` shows what changed between two. Exit codes: 99 for a confirmed lost write, violated check, stale read or missing recovery that the description doesn’t accept; 98 if something could not be judged.',
    argument:
      'faultline, etcd, the name of a built-in description, a description file, a compose file, or a folder that has one',
    set: 'change a setting of the system, or a plan value of all experiments, e.g. downAfter=1s or cluster.nodes=5',
    only: 'run the experiments with this word in their id, e.g. leader or power-cut; * stands for any text. Without it, a check-up of services chooses a few, and --only "*" runs them all',
    list: 'list the experiments without running them; with --only "*", also those that run only when named',
    out: 'write checkup.json, an HTML report, and the plans and films of the findings to DIR',
    none: 'No check-up has been recorded. Start one with: faultline checkup faultline',
    ran: (run: string, experiment: string, result: string) => `${run} (${experiment}): ${result}`,
    works: 'the system works when nothing is broken',
    disturbed: 'disturbed',
    noticed: 'Requests failed, but within the limits',
    continue: 'The same command continues this check-up.',
  },

  screen: {
    otherInProgress: 'This check-up can’t be opened while another one is in progress.',
    openLater: 'Open it when the other one has ended. You can open its runs from the list of results now.',
    intro: 'Tries what usually goes wrong, and names the weaknesses of your system.',
    settings: 'Settings',
    experiments: 'Experiments',
    listAll: 'Show all',
    selectAll: 'Select all',
    selectNone: 'Select none',
    start: 'Start check-up',
    about: (experiments: number, time: string) =>
      `${plural(experiments, 'experiment')}, about ${time}. It takes longer if there are many findings to confirm.`,
    stored: 'Recorded check-ups',
    cutOff: 'Cut off',
    unfinished: 'Unfinished check-up',
    compare: 'Compare',
    openPlan: 'Open plan',
    new: 'New check-up',
    stop: 'A check-up is in progress. Stop it and close Faultline?',
    stopDetail: 'Its runs are kept. To go on later, choose Continue on the page of its system.',
    stopAndClose: 'Stop check-up and close',
  },
}
