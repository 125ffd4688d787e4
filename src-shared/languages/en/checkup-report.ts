/** The texts about a check-up's weaknesses: its first page, what a description accepts, and its progress. */
import type { QuestionKind } from '../../vocabulary/timeouts'
import type { Harm, Reliance } from '../../vocabulary/checkup'
import { listed, plural } from './grammar'

const weaknesses = (count: number): string => plural(count, 'weakness', 'weaknesses')

function onLink(caller: string, callee: string): Record<QuestionKind, string> {
  const silence = `${callee} doesn’t answer ${caller}`
  return {
    ...{ silence, 'own-timeout': silence, awaited: silence, leave: silence, proof: silence },
    reset: `${callee} resets the calls of ${caller}`,
    error: `${callee} answers ${caller} with errors`,
    throttled: `${callee} throttles ${caller}`,
    cut: `${callee} cuts off its answers to ${caller}`,
    garbled: `${callee} sends ${caller} invalid answers`,
    connect: `${caller} can’t reach ${callee}`,
    refused: `${callee} refuses connections from ${caller}`,
    dead: `the connections from ${caller} to ${callee} are dead`,
    stall: `${callee} stalls while it answers ${caller}`,
    trickle: `${callee} answers ${caller} byte by byte`,
    slow: `${callee} answers ${caller} slowly`,
  }
}

export const checkupReport = {
  description: {
    help: {
      accepted: 'weaknesses that are known, and don’t fail a check-up',
      weakness: 'the id that the check-up gave it, e.g. long-wait:orders->payments',
      finding: 'the worst symptom that is accepted; without it, the one in the id, or else any that is not severe',
      because: 'why it is accepted',
    },
    twice: (id: string) => `${id} is accepted twice; keep one entry`,
  },

  summary: {
    title: 'Summary',
    headline: (count: number) => weaknesses(count).toUpperCase(),
    unconfirmedOnly: 'NOTHING CONFIRMED',
    soFar: 'NOTHING NEW SO FAR',
    partlyJudged: 'PARTLY JUDGED',
    onlyAccepted: 'NO NEW WEAKNESSES',
    worst: (title: string, count: number) => (count > 1 ? `The worst is “${title}”.` : `${title}.`),
    unconfirmed: (count: number) => `${count} more ${count === 1 ? 'is' : 'are'} not confirmed.`,
    noneConfirmed: (count: number) => `${plural(count, 'weakness was', 'weaknesses were')} seen, but not confirmed.`,
    accepted: (count: number) => `${plural(count, 'known weakness is', 'known weaknesses are')} accepted.`,
    incomplete: 'The check-up is not complete.',
    more: (count: number) => `${count} more ${count === 1 ? 'follows' : 'follow'} below.`,
    columns: { number: 'No.', harm: 'Harm', weakness: 'Weakness' },
    onlyStrict: 'FAILED BY --strict',
    strict: (count: number, title: string) =>
      `With --strict, it fails on ${plural(count, 'expected weakness', 'expected weaknesses')} that the description doesn’t accept${count > 1 ? ', such as' : ':'} “${title}”.`,
    gaps: (counts: string[]) => `Not fully examined: ${listed(counts)}.`,
    someGaps: 'Not everything was examined.',
    judged: (judged: number, all: number) => `${judged} of ${plural(all, 'experiment')} had a result.`,
    gap: {
      experiments: (count: number) => plural(count, 'experiment'),
      links: (count: number) => plural(count, 'link'),
      requests: (count: number) => plural(count, 'request'),
      data: (count: number) => `the data of ${plural(count, 'request')}`,
      unnamed: (count: number, isAlone: boolean) => `${plural(count, isAlone ? 'item' : 'other item')} in the report`,
    },
  },

  harms: {
    data: 'Lost or doubled data',
    recovery: 'Crash or no recovery',
    failures: 'Errors and hangs',
    other: 'Other',
  } satisfies Record<Harm, string>,

  expected: {
    title: 'Expected, and not counted',
    columns: { what: 'Observation', id: 'Id' },
    why: 'Most systems have these, or they are harmless. Only --strict fails on them, until the description accepts them.',
  },

  terminal: {
    unconfirmed: 'Not confirmed',
    accepted: 'Accepted',
    more: (count: number) => `The report has ${count} more.`,
    report: (path: string) => `Full report: ${path}`,
    show: (id: string) => `In the terminal: faultline show ${id}`,
  },

  map: {
    services: 'The services, and who calls whom.',
    marks:
      'A number marks the place of a weakness, or where users arrive if that is not known; red means an outage or worse.',
    rows: 'A number marks a weakness of the table that is there now; red means an outage or worse.',
  },

  next: {
    worst: 'Begin with the worst.',
    unconfirmed: 'Reproduce what was seen before you change anything. It may have been chance.',
    none: 'Nothing needs fixing. Run the check-up in CI to notice new weaknesses.',
    strict: 'Accept them in the description, or declare there what each request needs.',
    open: 'Read what was not examined, remove the cause, and run the check-up again.',
  },

  weakness: {
    title: (number: number | null, title: string) => (number === null ? title : `${number}. ${title}`),
    withoutSymptom: 'Risk',
    unconfirmed: 'not confirmed',
    isAccepted: 'accepted',
    id: 'Id',
    symptom: 'Symptom',
    accepted: 'Accepted',
    noticed: 'Users notice',
    evidence: 'Evidence',
    requests: 'Requests',
    place: 'Place',
    logged: 'Logged',
    loggedBy: (service: string, place: string | null) => (place === null ? service : `${service}, in ${place}`),
    measured: 'Tested remedy',
    advice: 'Usual remedy',
    experiments: 'Shown by',
    again: 'Reproduce: ',
    inExperiment: (experiment: string, noticed: string) => `In the experiment “${experiment}”: ${noticed}`,
    run: 'Run',
    play: 'Play the run',
    outcomes: (link: string) => `What users got while the calls on ${link} failed`,
    chart: 'The requests of the run that showed it. The bar above them is the fault.',
  },

  matrix: {
    title: 'What each request needs',
    declare: 'Declare these needs',
    request: 'Request',
    cells: {
      'damages-data': 'damages data',
      breaks: 'breaks down',
      'wrong-answers': 'wrong answers',
      hangs: 'hangs',
      needless: 'fails needlessly',
      needed: 'needed',
      optional: 'optional',
      unverified: 'not judged',
      unused: 'not used',
      entry: 'sent to it',
      'not-seen': 'not seen',
    } as Record<Reliance, string>,
    legend:
      'Without a needed service, the request failed without hanging. Without an optional one, it went on working.',
    paste:
      'If these needs are intended, put them into the description. Later check-ups then allow these failures, and report any new hard dependency.',
  },

  others: {
    title: 'Other experiments',
    counted: (state: string, count: number) => `${state} (${count})`,
    notExamined: 'Not examined',
    count: (count: number) => plural(count, 'experiment'),
  },

  accepting: {
    title: 'Accept a known weakness',
    paste:
      'To accept a weakness, add its line to the description and give the reason. It is then still shown, but doesn’t fail the check-up.',
    exceeded: (id: string, symptom: string) =>
      `${id} has a worse symptom than the description accepts: ${symptom.toLowerCase()}. So it is not accepted.`,
    mistyped: (typed: string, id: string) =>
      `The description accepts ${typed}, but no weakness here has that id. Did you mean ${id}?`,
    unmatched: (ids: string[], isWhole: boolean) =>
      `The description accepts ${listed(ids)}, which this check-up did not find. ${isWhole ? 'Remove the entries for weaknesses that are fixed.' : 'Not all experiments have a result, so that doesn’t show a fix.'}`,
  },

  changes: {
    title: 'Weaknesses',
    new: 'New',
    gone: 'Gone',
    count: (added: number, gone: number) => `Weaknesses: ${added} new, ${gone} gone.`,
  },

  progress: {
    suspected: (title: string) => `  Seen, not confirmed yet: ${title}`,
    found: (title: string) => `  Found: ${title}`,
    soFar: (count: number) => `${weaknesses(count)} so far`,
    timeouts: 'One request at a time: each of its calls is reset, answered badly and left waiting',
    search: 'Call by call: each call and its answer are lost in turn, and the data is compared',
    measured: (links: number) => `failing calls on ${plural(links, 'link')}`,
  },

  /** what is broken at this moment */
  trying: {
    onLink: (kind: QuestionKind, caller: string, callee: string) => onLink(caller, callee)[kind],
    andLinks: (text: string, others: number) => `${text} (and ${plural(others, 'more link')})`,
  },

  options: {
    strict: 'exit with 99 for every confirmed weakness that the description doesn’t accept, not only for severe ones',
    budget: 'the time for the whole check-up, e.g. 3m; the result lists what was left out',
    budgetField: 'Time budget',
    noBudget: 'none',
    budgetHint: 'For example 3m. The result lists what was left out.',
    notBudget: (typed: string) => `“${typed}” is not a valid time budget. Write it like 90s or 3m.`,
    largerBudget: 'The same command with a larger --budget, or without one, continues this check-up.',
    order:
      'Those most likely to find something run first. Earlier results can add experiments or make some unnecessary.',
    decided: 'The first two runs send single requests. Their results decide which experiments follow under load.',
    fewOf: (all: number) =>
      `A check-up chooses few of its ${all} experiments. --list --only "*" lists them all, and --only "*" runs them all.`,
    guessed: 'This list assumes every possible link. Experiments on links that don’t exist will be left out.',
  },
}
