/** Texts of the map on a system's page, of its list, and of the details beside that. */
import type { EntryState } from '../../../vocabulary/checkup'
import { plural } from '../grammar'
import { recheck } from '../recheck'

const { expected: _, ...known } = recheck.list.states

export const overview = {
  states: { ...known, found: 'Just found', question: 'Questions', answered: 'Answered' } satisfies Record<
    EntryState,
    string
  >,
  details: 'Details',
  legend: 'A link shows its longest timeout, and its attempts if it retries. Click a link, a service or a number.',
  moreMarks: (count: number, place: string) => `${count} more at ${place}`,
  search: (findings: number) => `The last run of call by call has ${plural(findings, 'finding')}.`,
  checkup: {
    outdated: 'This report shows an earlier state',
    goneSince: (count: number) => `Since this check-up, ${plural(count, 'weakness has', 'weaknesses have')} gone.`,
    last: 'Last check-up',
    none: 'No check-up yet',
    what: 'A check-up tries what usually goes wrong. Its findings appear on the map, and each link gets its timeout.',
    recordFirst:
      'It tests the requests of your users, so record them first: choose “Record”, and use your application.',
    searching: 'Nothing found yet.',
    open: 'Open report',
    notExamined: 'Not examined',
  },
  weakness: {
    seen: (time: string) => `Last seen ${time}`,
    before: 'When it was last seen',
    pending: 'The evidence follows when this part of the check-up has ended.',
    checking: 'Checking again…',
    answer: (answer: string, time: string) => `${answer} (checked ${time})`,
    openRun: 'Open run',
    noRun: 'Its run was deleted, so it has no picture.',
    accept: 'Accept…',
    confirm: 'Accept',
    reopen: 'Reopen',
    reason: 'Why is it acceptable?',
    acceptHint: 'The reason is saved in the description. The weakness then fails no check-up, unless it gets worse.',
    cannotEdit: 'Faultline can’t edit `accepted` without changing other values. Edit it on the tab Description.',
  },
  question: {
    intended: (reason: string) => `Intended: ${reason}`,
    bug: (reason: string) => `A bug: ${reason} (the next check-up lists it as a weakness)`,
  },
  link: {
    columns: {
      call: 'Call',
      usual: 'Usual time',
      timeout: 'Timeout',
      silence: 'Attempts after silence',
      error: 'Attempts after an error',
    },
    measured: (time: string) => `Last measured ${time}`,
    unawaited: 'in the background',
    measuring: 'measuring…',
    notMeasured: 'A check-up measures the calls of this link, with their timeouts and attempts.',
    compare: 'Compare values',
    break: 'Break it',
    breakTitle: (link: string, fault: string) => `${link}: ${fault}`,
  },
  service: { links: 'Links' },
}
