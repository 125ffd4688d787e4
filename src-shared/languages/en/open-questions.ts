/** The questions of a run that goes call by call, and how users answer them. */
import { listed, plural } from './grammar'

export const openQuestions = {
  open: (questions: number, requests: readonly string[]) =>
    `${plural(questions, 'question')} about ${listed(requests)} ${questions === 1 ? 'needs' : 'need'} your answer.`,
  noFinding: (faults: number) => `Apart from that, no finding: Faultline broke calls in ${plural(faults, 'way')}.`,
  metric: 'questions of such a run that are not answered; without this metric, they decide nothing',

  /** @param number null = it is the only one */
  title: (number: number | null, question: string) => `Question${number === null ? '' : ` ${number}`}: ${question}`,
  howToAnswer: 'Answer with one of these commands, and give your own reason:',
  /** They stand between double quotes in a command. */
  reasons: { intended: 'it does no harm', bug: 'it must not happen' },
  shipped: 'This system ships with Faultline. To answer, run a copy of its description.',
  evidence: 'Evidence',
  evidenceSummary: 'the calls under the fault, and what the request left',
  byHand: 'Entry',
  byHandSummary: 'what an answer adds to the description',
  byHandNote: (request: string) => `An answer adds this entry to the request ${request}. For a bug, it adds bug: true.`,
  planNote:
    'This plan fails while the difference is there, unless it is intended. The run has saved it beside its report.json.',

  inCheckup: (request: string, question: string, command: string) =>
    `Open question about ${request}: ${question} To answer it, run \`${command}\` with --intended or --bug, and your reason.`,
  searched: (faults: number, requests: readonly string[]) =>
    `${plural(faults, 'fault')} hit single calls of ${listed(requests)}, and showed no certain bug.`,
  asked: (question: string) => `Question: ${question}`,

  verb: {
    summary: 'answer a question of call by call, in the description of the system',
    notes:
      'It adds an entry to `intended` of the request, and changes nothing else in the file. The next run lists the case as intended, or as a finding. A second answer replaces the first.',
    argument: 'the id of the run, and that of its question; the result shows both',
    intended: 'it is no bug, for this reason',
    bug: 'it is a bug, for this reason',
    oneOf: 'Give either --intended or --bug, with your reason.',
  },

  saved: {
    intended: (request: string, file: string) =>
      `Saved at the request ${request} in ${file}. The next run lists this case as intended.`,
    bug: (request: string, file: string) =>
      `Saved at the request ${request} in ${file}. The next run reports this case as a finding.`,
    already: (file: string) => `This answer is already in ${file}.`,
  },

  errors: {
    unknown: (run: string, question: string) => `The run ${run} has no question ${question}.`,
    known: (questions: readonly string[]) => `It has ${listed(questions)}.`,
    reason: (charactersMax: number) => `An answer needs a reason of at most ${charactersMax} characters.`,
    shipped: (system: string) => `${system} ships with Faultline, so its description can’t be changed.`,
    copyIt: 'Run a copy of the description, and answer the question of that run.',
    noRequest: (request: string, file: string) => `${file} no longer has the request ${request}.`,
    needsRequests: (file: string, problem: string) =>
      `${file} has no requests, and its pages can’t be written as requests: ${problem}.`,
    unknownPages: (file: string) => `${file} has no requests, and no run has found the pages of its current version.`,
    runAgain: 'Run it again, and answer the question of that run.',
    entangled: (request: string, file: string) =>
      `Faultline can’t add the answer to ${file} without changing more than ${request}, for example through a YAML anchor.`,
    byHand: (request: string, entry: string) =>
      `Add this entry to the list \`intended\` of ${request} yourself: ${entry}`,
  },

  screen: {
    title: 'Your answer',
    reason: 'Reason',
    intended: 'Intended',
    bug: 'Bug',
    hint: 'The answer and its reason are saved in the description of the system.',
    openPlan: (number: number, headline: string) => `Plan of question ${number}: ${headline}`,
    live: 'Questions',
  },
}
