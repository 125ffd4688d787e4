/**
 * Describes a run as a document. To add a section, write its function and add it to the list of the question that it
 * answers. Some runs end before their load: what was not measured is null, not 0.
 */
import { words } from '../languages'
import { translated } from '../languages/translated'
import { withoutActions } from '../run/drills/without-actions'
import { had, ranElsewhere, type ShownCapability } from '../run/report'
import { code, type Document, partsOf, type Section } from './document'
import { deriveFacts, type RunFacts } from './facts/facts'
import { deletedRecords, judgedAgain } from './sections/afterwards'
import {
  background,
  findings,
  footprints,
  intended,
  notHit,
  notSeen,
  type ShownModel,
  tried,
} from './sections/call-by-call'
import { diagnosis } from './sections/causes'
import { events, leadership } from './sections/cluster'
import { course } from './sections/course'
import { data } from './sections/data'
import { damage, debrief, story } from './sections/debrief'
import { faultDetails, faults } from './sections/faults'
import { requests } from './sections/impact'
import { calls, links } from './sections/links'
import { limits, overhead, plan, reproduce, terms, validity } from './sections/method'
import { questions } from './sections/questions'
import { intervals, objectives, service } from './sections/service'
import { checkDetails, checkVerdicts } from './sections/declared-checks'
import { serviceFacts } from './sections/services'
import { statusUpdates } from './sections/status-updates'
import { conclusion, evidence, expectations, timeline, verdict } from './sections/summary'
import { timeoutAdvice } from './timeouts/advice'
import { timeoutFlags, timeoutGaps, timeoutMap, timeoutWaterfalls } from './timeouts/opening'
import { allCalls, timedLinks } from './timeouts/tables'

/** Returns a section, or one for each of several things; null if it doesn't apply to this run. */
type Describe = (model: ShownModel, facts: RunFacts) => Section | Section[] | null

/** Returns a section that only results with this capability have. */
const needing =
  (capability: ShownCapability, describe: Describe): Describe =>
  (model, facts) =>
    had(model.report, capability) ? describe(model, facts) : null

const parts: readonly (readonly [id: string, question: string | null, sections: readonly Describe[]])[] = [
  [
    'summary',
    null,
    [
      debrief,
      verdict,
      deletedRecords,
      judgedAgain,
      needing('load', timeline),
      timeoutMap,
      conclusion,
      evidence,
      checkVerdicts,
      findings,
      questions,
      notSeen,
      timeoutFlags,
      timeoutGaps,
      timeoutAdvice,
      timeoutWaterfalls,
      needing('services', calls),
      damage,
      story,
      statusUpdates,
    ],
  ],
  [
    'what',
    words.questions.what,
    [
      allCalls,
      timedLinks,
      expectations,
      tried,
      footprints,
      intended,
      notHit,
      background,
      needing('load', faults),
      needing('named-requests', requests),
      needing('services', links),
      objectives,
      service,
      needing('load', intervals),
      needing('leader', leadership),
      data,
      checkDetails,
    ],
  ],
  ['why', words.questions.why, [needing('services', serviceFacts), course, diagnosis]],
  [
    'trust',
    words.questions.trust,
    [validity, needing('load', overhead), needing('load', limits), needing('load', terms)],
  ],
  ['repeat', words.questions.repeat, [reproduce, plan]],
  // Long lists come last: a PDF leaves them out, and Markdown those that don't fit.
  ['records', words.questions.records, [faultDetails, events]],
]

export function describeRun(recorded: ShownModel): Document {
  const model = withoutActions(recorded)
  const { report, startedAt } = model
  const facts = deriveFacts(model)
  return {
    title: translated(report.plan.title),
    facts: [
      { kind: 'time', iso: startedAt },
      [`${words.facts.run} `, code(report.run)],
      [`${words.facts.seed} `, code(String(report.plan.seed))],
      ...(report.host.system === undefined ? [] : [ranElsewhere(report) ? words.facts.elsewhere : report.host.system]),
    ],
    parts: partsOf(
      parts.map(([id, question, sections]) => [id, question, sections.flatMap((describe) => describe(model, facts))]),
    ),
  }
}
