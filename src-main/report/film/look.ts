/**
 * The style of a film's page, on top of the report's. On a screen of 1024 × 700 pixels or more, the whole film is visible.
 */
import { faultFamilies } from '@shared/vocabulary/runs'
import { TIME_AXIS } from '../timeline-svg'

const percent = (share: number): string => `${(share * 100).toFixed(3)}%`
const [FROM, BEHIND] = [percent(TIME_AXIS.from), percent(1 - TIME_AXIS.to)]

/** The player's own style names the colours as the window does. */
const TOKENS = [
  '--text-soft: var(--soft)',
  '--mono: ui-monospace, monospace',
  '--series-fail: var(--fail)',
  ...['leader', 'follower', 'candidate', 'learner', 'paused', 'down'].map((role) => `--role-${role}: var(--${role})`),
  ...faultFamilies.map((family) => `--fault-${family}: var(--${family})`),
]

export const filmLook = `
body.has-film { max-width: none; padding: 0 }
body.has-film > header, body.has-film > main { max-width: 1120px; margin: 0 auto; padding: 0 40px }
body.has-film > header { padding-top: 48px }
body.has-film > main { padding-bottom: 80px }
.film { display: flex; flex-direction: column; gap: 10px; max-width: 1480px; height: 100vh; min-height: 660px; max-height: 1100px; margin: 0 auto; padding: 14px 20px 10px; font-size: 13px }
.film header { display: flex; align-items: baseline; gap: 12px }
.film header h1 { flex: none; max-width: 50%; margin: 0; overflow: hidden; font-size: 19px; text-overflow: ellipsis; white-space: nowrap }
.film header p { flex: 1; margin: 0; max-width: none; overflow: hidden; color: var(--soft); text-overflow: ellipsis; white-space: nowrap }
.badge { flex: none; padding: 3px 10px; border-radius: 6px; font-weight: 700 }
.badge.good { background: var(--good-ground) }
.badge.bad { background: var(--bad-ground) }
.badge.open, .badge.invalid { background: var(--open-ground) }

.film { ${TOKENS.join('; ')} }
[data-part=player] { flex: 1; min-height: 0 }
.film :focus-visible { outline: 2px solid var(--accent) }
.legend { max-width: none; margin: -12px 0 0; color: var(--soft); font-size: 12px; text-align: right }
.legend .key { margin: 0 0 0 12px }

.axis { position: relative }
.axis input { display: block; width: calc(100% - ${FROM} - ${BEHIND} + 16px); height: 16px; margin: 0 0 2px calc(${FROM} - 8px); accent-color: var(--accent); cursor: pointer }
.axis .chart { position: absolute; inset: 18px ${BEHIND} 0 ${FROM}; cursor: crosshair; user-select: none; touch-action: none }
.chart i { position: absolute; top: 0; bottom: 20px; width: 2px; margin-left: -1px; background: var(--accent) }
.chart b { position: absolute; top: 0; bottom: 20px; background: var(--accent); opacity: .18 }
@media screen and (max-width: 800px) {
  .film { height: auto; max-height: none }
  [data-part=player] { flex: none; height: 720px }
  .film header { flex-wrap: wrap }
  .film header h1 { max-width: 100%; white-space: normal }
  .film svg { min-width: 0 }
}
@media print { .film { display: none } }`

/** A film in a frame has no report, and no address to copy. */
export const framedLook = `
body.has-film > header, body.has-film > main, .film [data-part=copy] { display: none }`
