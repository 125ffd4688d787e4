/** What a system's page shows for one weakness or one link. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { type Block, type Cell, code, facts, table, type Inline } from '../../result/document'
import { attemptsText, waitText } from '../../result/timeouts/phrases'
import { duration } from '../../result/words/numbers'
import type { CallTimeouts, Timeouts } from '../../timeouts/timeouts'
import type { Checkup } from '../checkup'
import { loggedText, remedyOf } from '../document/entries'
import { waterfallBlocks } from '../document/evidence'
import type { Weakness } from '../weaknesses'
import type { MeasuredLink } from './overview'

const { weakness: words } = texts.checkupReport
const say = texts.timeoutReport

/** Returns the log line and the remedy. @param checkup the one that has last shown it; null = it is being read */
export function weaknessFacts(weakness: Weakness, checkup: Checkup | null): Block {
  const stored = checkup?.weaknesses?.find(({ id }) => id === weakness.id)
  const remedy = stored && remedyOf(stored, checkup!)
  return facts([
    weakness.logged && [words.logged, loggedText(weakness.logged)],
    remedy && [remedy.label, remedy.text],
    weakness.requests.length > 0 && [words.requests, grammar.series(weakness.requests)],
  ])
}

/** Lists the calls of a link with their timeouts, and their attempts after silence and after an error. */
export function callsTable({ calls }: MeasuredLink): Block {
  const attempts = (reaction: CallTimeouts['after']['error']): Cell => translated(attemptsText(reaction) ?? '') || null
  const unawaited: Inline = { kind: 'note', text: ` ${texts.window.overview.link.unawaited}` }
  const rows = calls.map(
    ({ call, usual_ms: usualMs, waits: { answer }, no_wait: noWait, is_late: isLate, after }): Cell[] => [
      [call === null ? say.link.unnamedCall : code(call), ...(isLate ? [unawaited] : [])],
      duration(usualMs),
      answer ? translated(waitText(answer)) : noWait ? say.noWait[noWait] : null,
      attempts(after.silence),
      attempts(after.error ?? after.reset),
    ],
  )
  return table('calls', Object.values(texts.window.overview.link.columns), rows)
}

/** Returns the waterfalls of the requests that use a link. */
export const linkWaterfalls = (link: string, timeouts: Timeouts): Block[] =>
  waterfallBlocks(timeouts, ({ calls }) => calls.some((call) => call.link === link))
