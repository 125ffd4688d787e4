/** The story of each fault of a run, and what a result says about its logs. */
import { capital, listed, plural } from './grammar'

export const course = {
  title: 'What the faults did',
  columns: { time: 'Time', what: 'What happened' },
  began: (fault: string, time: string) => `${capital(fault)} took effect at ${time}.`,
  together: (faults: readonly string[]) => `It overlapped with ${listed(faults)}, so the effects can’t be told apart.`,
  badBefore: 'Requests were already failing before it.',
  /** @param names of the requests, each with its number */
  failed: (requests: number, names: readonly string[]) =>
    `${plural(requests, 'request')} then failed or took too long: ${listed(names)}.`,
  noneFailed: 'No request failed during it.',
  finding: (text: string) => `${text}.`,
  /** These four are followed by recorded text. */
  earlier: (request: string, requests: number) =>
    `${plural(requests, `${request} request`)} had an error that had already occurred just before this fault: `,
  commonest: (requests: number) => `Commonest reason (${plural(requests, 'time')}): `,
  logged: (process: string) => `${process} logged: `,
  firstBad: (request: string, requests: number) =>
    requests === 1
      ? `One ${request} request ended: `
      : `The first of ${requests.toLocaleString('en')} ${request} requests ended: `,
  tookEffect: (fault: string) => `${capital(fault)} took effect`,
  onset: 'Requests began to fail',
  undone: 'The fault was undone',
  restored: 'Service was restored',
  notRestored: 'The observation ended without a confirmed recovery',
  unconfirmed: (fault: string) => `${capital(fault)} has no confirmed effect.`,
  more: (faults: number) =>
    `${plural(faults, 'further fault')} had no more bad requests than these. The table of faults lists all of them.`,
  note: 'All of this was recorded, and is in the order of time. That alone doesn’t prove a cause. A log line is quoted only if its process wrote none like it under load before the first fault, nor just before this one.',
  summary: (fault: string, requests: number) => `${capital(fault)}: ${plural(requests, 'bad request')}`,
  harmless: 'No request failed during a fault',
  withoutCounts: (faults: number) => `${plural(faults, 'fault')}, step by step`,
  reasons: { wrongValue: 'wrong value', other: 'other reasons' },

  logs: {
    earlier: 'This run was recorded by an earlier version, which kept no times for log lines.',
    elsewhere: 'This system ran elsewhere, so Faultline has none of its logs.',
    none: 'No log lines were recorded round the faults.',
    errored: 'No log lines were recorded. Faultline stores them when a run ends, and this run ended with an error.',
    silent: 'The processes wrote no log lines. Services that already run keep their own logs.',
    selected: (lines: number, recorded: number) =>
      `${lines.toLocaleString('en')} of ${plural(recorded, 'recorded line')}, chosen round the faults.`,
    thinned: (processes: readonly string[]) => `Some lines of ${listed(processes)} were not recorded.`,
    file: (lines: number, kilobytes: number) =>
      `the logs round each fault, at most ${lines.toLocaleString('en')} lines with ${kilobytes} kB of text`,
    legend:
      'Times count from load start. ~ marks the time of arrival, not of writing. + marks lines that are new since the baseline.',
  },
  noRequests: 'This run was recorded by an earlier version, which did not group its errors.',
}
