/** What the terminal says while a check-up runs: a line for each run, and each weakness as soon as it shows. */
import type { Checkup } from '@shared/checkup/checkup'
import { listedIn } from '@shared/checkup/harm'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { reasonOf } from '@shared/result/outcome'
import { currentText } from '@shared/result/words/study-progress'
import { isDisturbed, isUsable } from '@shared/run/evidence'
import type { LiveFrame } from '@shared/run/live'
import type { StudyProgress, StudyRun } from '@shared/run/studies/study'
import { leavesUnverified } from '../checkup/blind-spots'
import { countsOf, doubtOf, isClean, isUnexercised, wasNoticed } from '../checkup/findings'
import { experimentOf } from '../run/archive/result-list'
import type { News } from './studying'

const { verb: say, page } = texts.checkups
const { progress, weakness } = texts.checkupReport

export const checkupProgress = { ended: lineOf, detail: soFar, news: newsOf, live: liveNewsOf }

function soFar(checkup: Checkup): string {
  const count = listedIn(checkup).filter(({ confirmed, accepted }) => confirmed && accepted === undefined).length
  return count === 0 ? '' : progress.soFar(count)
}

const newsKey = (id: string, isConfirmed: boolean): string => `${id} ${isConfirmed}`

/** A weakness is told when it first shows, and again when it is confirmed. */
function newsOf(checkup: Checkup): News[] {
  return listedIn(checkup).map(({ id, title, confirmed, accepted }) => {
    const name =
      accepted === undefined ? translated(title) : texts.grammar.noted(translated(title), weakness.isAccepted)
    return { key: newsKey(id, confirmed), line: (confirmed ? progress.found : progress.suspected)(name) }
  })
}

/** The runs without a load take long, so they say what they try. They have findings before they end. */
function liveNewsOf({ capabilities, callByCall, weaknesses = [] }: LiveFrame): News[] {
  const told = (line: string, key = line): News => ({ key, line })
  const early = weaknesses.map(({ id, title }) => told(progress.found(translated(title)), newsKey(id, true)))
  if (capabilities.includes('timeouts')) return [told(progress.timeouts), ...early]
  if (!capabilities.includes('call-by-call')) return []
  const titles = (callByCall?.findings ?? []).map(({ headline, condition }) =>
    texts.checkupCalls.title(translated(headline), translated(condition)),
  )
  return [progress.search, ...titles.map(progress.found)].map((line) => told(line))
}

function lineOf(run: StudyRun, now: Pick<StudyProgress, 'kind' | 'done' | 'of'>, before: Checkup): string {
  const names = new Map(before.rows.map(({ id, name }) => [id, translated(name)]))
  const name = experimentOf({ variant: run.variant, title: run.report.plan.title }, names)
  return say.ran(currentText(now), name, inShort(run))
}

function inShort(run: StudyRun): string {
  const { effects, timeouts } = run.report
  if (effects) return texts.checkupCalls.ran(effects.faults_hit, effects.findings.length)
  if (timeouts) {
    const { links, inconclusive } = timeouts
    if (!isUsable(run.report) || links.length === 0)
      return texts.grammar.noted(page.states.unknown, translated(inconclusive ?? reasonOf(run.report)))
    const measured = progress.measured(links.length)
    return inconclusive === null ? measured : texts.grammar.noted(measured, translated(inconclusive))
  }
  const findings = countsOf([run]).map(({ finding }) => page.findings[finding])
  if (findings.length > 0) return texts.grammar.series(findings)
  if (isClean(run)) {
    const state = run.report.blind_spots?.some(leavesUnverified) ? 'unverified' : 'survived'
    return run.report.faults.length === 0 ? say.works : wasNoticed(run) ? say.noticed : page.states[state]
  }
  if (isUnexercised(run)) return translated(doubtOf(run))
  return texts.grammar.noted(isDisturbed(run.report) ? say.disturbed : page.states.unknown, translated(doubtOf(run)))
}
