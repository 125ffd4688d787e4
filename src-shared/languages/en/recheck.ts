/** The list of a system's weaknesses, and the recheck that says whether one is gone. */
import type { KnownState, Presence } from '../../vocabulary/checkup'
import { listed, plural } from './grammar'

export const recheck = {
  title: (system: string) => `Recheck of ${system}`,
  headlines: { gone: 'GONE', still: 'STILL THERE', unknown: 'CAN’T TELL', replaced: 'GONE, BUT SOMETHING NEW' },
  single: (title: string) => `${title}.`,
  tally: ({ gone, still, unknown, added }: Record<'gone' | 'still' | 'unknown' | 'added', number>) =>
    `Weaknesses: ${[
      ...(gone > 0 ? [`${gone} gone`] : []),
      ...(still > 0 ? [`${still} still there`] : []),
      ...(unknown > 0 ? [`${unknown} without an answer`] : []),
      ...(added > 0 ? [`${added} new`] : []),
    ].join(', ')}.`,
  answers: {
    gone: 'Gone',
    'still-there': 'Still there',
    unknown: 'Can’t tell',
    obsolete: 'Can’t be checked',
  } satisfies Record<Presence, string>,
  notYet: 'No answer yet',
  isNew: 'New',
  isBack: 'Back',
  columns: { answer: 'Answer', weakness: 'Weakness', evidence: 'Evidence' },
  othersOpen: (count: number) => `${plural(count, 'other weakness is', 'other weaknesses are')} still open.`,
  wholeCheckup: 'Run a whole check-up to see whether the change has broken something else.',

  why: {
    measured: (links: string[]) => `The same faults on ${listed(links)} no longer show it.`,
    notCalled: (requests: string[], links: string[]) =>
      `${listed(links)} ${links.length === 1 ? 'is' : 'are'} no longer used by ${requests.length > 0 ? listed(requests) : 'the same requests'}.`,
    broken: (request: string, call: string) => `The same fault on ${call} no longer harms ${request}.`,
    judged: (experiment: string) => `The experiment ${experiment} no longer shows it.`,
    mitigated: (evidence: string) => `What remains is to be expected. ${evidence}`,
    rare: (seen: number, of: number) => `Only ${seen} of ${of} runs had shown it, so this result may be chance.`,
    looserPromises: 'The description now allows longer times than when it was found.',
    notMeasured: (links: string[]) => `The faults that showed it were not measured on ${listed(links)}.`,
    notTraced: (requests: string[]) => `${listed(requests)} failed without a fault, or did not run.`,
    notBroken: (request: string, call: string) => `The fault on ${call} of ${request} was not hit and judged.`,
    notJudged: (experiment: string) => `The experiment ${experiment} has no result that tells.`,
    onlyAfter: (experiments: string[]) =>
      `It showed only after ${listed(experiments)}. Run the plan of its finding, or a whole check-up.`,
    onlyAged:
      'It showed only on a system that had been in use for a while. Run the plan of its finding, or a whole check-up.',
    spared: (experiment: string, places: string[]) =>
      `The experiment ${experiment} no longer breaks ${listed(places)}.`,
    unchecked: (names: string[]) => `The data was not checked as before: this check-up lacks ${listed(names)}.`,
    hidden: (title: string) => `Another weakness at the same place may hide it: “${title}”.`,
    noService: (service: string) => `The system no longer has the service ${service}.`,
    noLinks: (links: string[]) => `The system no longer has ${listed(links)}.`,
    noRequests: (requests: string[]) => `The description no longer sends ${listed(requests)}.`,
    noExperiment: (experiment: string) => `The experiment ${experiment} no longer applies to the system.`,
  },

  since: {
    title: 'Since earlier check-ups',
    gone: 'Gone',
    back: 'Back',
    unknown: 'Still open, but not examined this time',
    obsolete: 'Obsolete, because the system has changed',
    more: (count: number) => `and ${count} more`,
  },

  today: {
    title: 'Current state',
    headline: (open: number) => (open === 0 ? 'NO OPEN WEAKNESS' : plural(open, 'OPEN WEAKNESS', 'OPEN WEAKNESSES')),
    sources: 'Each row has the latest result and its time. The last check-up follows below, as it was measured.',
    partial: 'That check-up did not run all its experiments.',
    undecided: 'Its result has open points that this list doesn’t show.',
    columns: { state: 'State', weakness: 'Weakness', checked: 'Last checked', evidence: 'Evidence' },
    measured: { link: 'Link', timeout: 'Timeout', time: 'Last measured' },
    compared: { link: 'Link', advice: 'Recommendation', time: 'Compared' },
    checkup: 'Last check-up',
    asMeasured: 'The verdict and the evidence below are from the check-up of',
  },

  list: {
    title: 'Weaknesses',
    states: {
      open: 'Open',
      accepted: 'Accepted',
      expected: 'Expected',
      obsolete: 'Obsolete',
      gone: 'Gone',
    } satisfies Record<KnownState, string>,
    first: 'First seen',
    last: 'Last seen',
    empty: 'No check-up has found a weakness.',
    button: 'Check again',
    usualSettings: 'Default settings',
    all: 'Check all again',
    hint: (command: string) => `After a fix, check the open ones again: ${command}\nAdd numbers or ids to choose some.`,
  },

  verb: {
    words: (system: string) => `${system}. With --again, numbers or ids from --weaknesses may follow`,
    again: 'run only what showed the open weaknesses, and say for each whether it is gone; exits with 99 if one is not',
    weaknesses: 'list the open, accepted and gone weaknesses of all check-ups of SYSTEM, without running anything',
    checking: (number: number | null, title: string) =>
      `Checking again: ${number === null ? '' : `${number}. `}${title}`,
    hint: (command: string) => `After a fix: ${command}`,
    nothingOpen: 'The system has no open weakness.',
  },

  errors: {
    noCheckup: (system: string, set: string[]) =>
      `${system} has no recorded check-up${set.length > 0 ? ` with ${listed(set)}` : ''}.`,
    runFirst: 'Run a check-up first.',
    otherValues: (sets: string[][]) =>
      `Each choice of --set has its own list of weaknesses. There are check-ups ${listed(sets.map((set) => (set.length > 0 ? `with ${set.map((one) => `--set ${one}`).join(' ')}` : 'without --set')))}.`,
    unknown: (name: string) => `The list of this system has no weakness ${name}.`,
    seeList: '--weaknesses prints the list. Put an id in quotes, because the shell reads its “>”.',
    notWith: (option: string, other: string) => `--${option} can’t be combined with --${other}.`,
    needsSystem: (option: string) => `--${option} needs a system.`,
    onlyWithAgain: 'A check-up takes one system. Weaknesses can follow it only with --again.',
    noContinuing: 'A recheck can’t be continued, because the code may have changed.',
    startAgain: 'Check the weakness again.',
  },
}
