/**
 * The report's style sheet. It is light by default and in print, and follows the system's dark mode. Colours are those
 * of the window.
 */
import { comparedLooks } from '@shared/result/charts/chart'
import { faultFamilies } from '@shared/vocabulary/runs'

const LIGHT = `
--ground:#fff; --panel:#f6f7f9; --line:#dde1e6; --line-strong:#aeb6bf; --text:#1a2027; --soft:#57616c; --accent:#2f55c4;
--good:#0c6b45; --good-ground:#dcf3e8; --bad:#b3141b; --bad-ground:#fde3e2; --open:#4b5560; --open-ground:#e7eaee;
--warning:#805a00; --warning-ground:#fdf4dc;
--leader:#cc6d0a; --on-leader:#1c0f00; --candidate:#6d1184; --follower:#0498ec; --learner:#033421; --paused:#8e939a; --down:#5d6267;
--process:#891400; --network:#1f80ee; --storage:#380962; --clock:#b98f01; --resource:#0b7a6c; --traffic:#b83a92; --operator:#5f7a12;
--ok:#6bb898; --late:#f2c230; --fail:#9e0b22; --unknown:#7c68c4; --p50:#5b8fc0; --p99:#22303e; --max:#98a2ac; --availability:#2f55c4; --grid:#e9ecef;`

const DARK = `
--ground:#14171a; --panel:#1b1f23; --line:#2d343b; --line-strong:#47515b; --text:#e6e9ec; --soft:#a3acb5; --accent:#86a3f9;
--good:#57c495; --good-ground:#17342a; --bad:#ff6b66; --bad-ground:#43191b; --open:#b4bcc4; --open-ground:#2b3138;
--warning:#d9b25c; --warning-ground:#2b2619;
--leader:#fdc953; --on-leader:#1c0f00; --candidate:#a33bc2; --follower:#63bbf6; --learner:#14744f; --paused:#e8e9ea; --down:#868b92;
--process:#db3403; --network:#7fd3fa; --storage:#853bcb; --clock:#f9f5b6; --resource:#2fb5a0; --traffic:#f28fcf; --operator:#a8c94f;
--ok:#3f8f72; --late:#f7e26b; --fail:#e5481f; --unknown:#a493e0; --p50:#6d92b8; --p99:#dfe6ee; --max:#7b858f; --availability:#86a3f9; --grid:#262c32;`

/**
 * Uses system fonts, because Inter would add 65 KB to every file. Only a PDF brings a Chinese one (desktop/pdf.ts). The
 * layout fits DejaVu Sans, the widest of them.
 */
const PAGE = `
* { box-sizing: border-box }
body {
  max-width: 1120px; margin: 0 auto; padding: 40px 40px 80px; background: var(--ground); color: var(--text);
  font: 14px/1.5 system-ui, -apple-system, 'Segoe UI', 'Noto Sans', 'Liberation Sans', 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', 'Source Han Sans SC', 'WenQuanYi Micro Hei', 'Noto Sans SC Variable', sans-serif; font-variant-numeric: tabular-nums;
}
a { color: var(--accent); text-decoration: none }
a:hover { text-decoration: underline }
a, td.number, .whole { white-space: nowrap }
p { margin: 0 0 12px; max-width: 90ch }
small, .note, figcaption { color: var(--soft) }
.note, figcaption { font-size: 13px }
code, pre { font: 12px/1.5 ui-monospace, 'SF Mono', 'Cascadia Mono', 'DejaVu Sans Mono', 'Liberation Mono', 'Noto Sans SC Variable', monospace; white-space: pre-wrap; overflow-wrap: anywhere }
pre { margin: 0 0 12px; padding: 12px 14px; background: var(--panel); border: 1px solid var(--line); border-radius: 6px; white-space: pre-wrap }
ul, ol { margin: 0 0 12px; padding-left: 20px }
.good { color: var(--good) }
.bad { color: var(--bad); font-weight: 600 }
.weak { color: var(--warning); font-weight: 600 }
.open, .invalid { color: var(--open) }
td .good, td .weak, td .bad, td .open { white-space: nowrap }

.kicker { margin: 0; color: var(--soft); font-size: 12px; text-transform: uppercase; letter-spacing: .08em }
h1 { margin: 4px 0 6px; font-size: 30px; line-height: 1.2; letter-spacing: -.01em; overflow-wrap: anywhere }
.facts { color: var(--soft) }
.facts span + span::before { content: '·'; margin: 0 8px }
h2 { margin: 44px 0 0; font-size: 20px }
h3 { display: inline; margin: 0; font-size: 15px }
h4 { margin: 20px 0 6px; font-size: 13px }
#verdict:not(.titled) > h2, #map > h2, #conclusion > h2, #evidence > h2, #timeline > h2, #answer > h2 { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%) }
.titled > h2 { margin-bottom: 8px; font-size: 17px; overflow-wrap: anywhere }

.verdict { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 14px; margin: 24px 0 0; padding: 16px 20px; border-radius: 8px }
.verdict strong { font-size: 26px; line-height: 1.2 }
.verdict .sign { font-size: 24px }
.verdict .end { margin-left: auto; color: var(--text); font-weight: 400 }
.verdict .line { flex: 1 1 20em; color: var(--text); font-size: 17px; font-weight: 400 }
#opening > .verdict { margin-bottom: 16px }
.verdict.good { background: var(--good-ground) }
.verdict.weak { background: var(--warning-ground) }
.verdict.bad { background: var(--bad-ground) }
.verdict.open, .verdict.invalid { background: var(--open-ground) }
.sentence { margin: 16px 0; font-size: 17px }
.quote { margin: 0 0 16px; padding: 2px 0 2px 14px; border-left: 3px solid var(--line-strong); color: var(--soft); font-size: 15px }
.advice { max-width: none; margin: 16px 0; padding: 12px 16px; border-left: 3px solid var(--accent); background: var(--panel) }
.warning { max-width: none; padding: 12px 16px; border-radius: 6px; background: var(--warning-ground); color: var(--warning) }
.figures { display: grid; grid-template-columns: repeat(auto-fit, minmax(200px, 1fr)); gap: 12px; margin: 0 0 16px }
.figures div { padding: 14px 18px; background: var(--panel); border: 1px solid var(--line); border-radius: 8px }
.figures span, .figures small { display: block; color: var(--soft) }
.figures strong { font-size: 28px; line-height: 1.3; font-weight: 600 }

details { border-bottom: 1px solid var(--line) }
summary { display: flex; gap: 4px 14px; padding: 10px 0; cursor: pointer; list-style: none }
summary::-webkit-details-marker { display: none }
summary::before { content: '›'; width: 8px; color: var(--soft); font-size: 18px; line-height: 21px }
details[open] > summary::before { transform: rotate(90deg) }
summary:hover { background: var(--panel) }
.section > summary { padding: 12px 0 }
.section > summary > span { color: var(--soft) }
.section > summary h3 { flex: 0 0 300px }
details details { margin-left: 22px }
details details summary span, .titled summary span { flex: 1 1 0; color: var(--soft) }
details details summary span:first-of-type, .titled summary span:first-of-type { flex: 0 0 90px }
.titled summary { padding: 4px 0 }
details > :not(summary, details) { margin-left: 22px }
details > :last-child { margin-bottom: 20px }
:target > summary { background: var(--panel) }

.scroll { overflow-x: auto; margin-bottom: 12px }
table { border-collapse: collapse; min-width: 50% }
th, td { padding: 5px 20px 5px 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: baseline }
th { color: var(--soft); font-size: 12px; font-weight: 600 }
.number { text-align: right }
dl { display: grid; grid-template-columns: repeat(auto-fill, minmax(230px, 1fr)); gap: 12px 24px; margin: 4px 0 16px }
dt { color: var(--soft); font-size: 12px }
dd { margin: 0; overflow-wrap: anywhere }
.titled > dl { grid-template-columns: 1fr; gap: 4px }
.titled > dl > div { display: grid; grid-template-columns: min(160px, 30%) minmax(0, 80ch); gap: 16px; align-items: baseline }`

const FAMILIES = faultFamilies
  .map(
    (family) => `
#hatch-${family} .ink { fill: var(--${family}) }
#hatch-${family} .ground { fill: var(--${family}); opacity: .3 }
.planned.${family} { stroke: var(--${family}) }
.fault.${family} { fill: url(#hatch-${family}) }
.band.${family} { fill: var(--${family}) }`,
  )
  .join('')

/** the colours of compared runs; the last three are also dashed */
const RUNS = ['p50', 'p99', 'leader', 'unknown', 'resource', 'traffic']

const CHART = `
figure { margin: 0 }
figure.plot + p { margin-top: 8px }
.map { max-width: 820px }
.map.labelled { max-width: 960px }
.map:has(.large) { max-width: none; overflow-x: auto }
.map svg.large { width: auto; max-width: none }
.map svg .on-mark { fill: #fff }
.titled > figure, .titled > ul { margin-bottom: 12px }
details.page { margin-bottom: 12px; border: 0; color: var(--accent) }
details.page > iframe { width: 100%; height: 680px; margin-left: 0; border: 1px solid var(--line); border-radius: 6px }
svg { display: block; width: 100%; height: auto }
svg text { font-size: 11px; fill: var(--text) }
svg .name, svg .tick { text-anchor: end }
svg .time { text-anchor: middle }
svg .unit, svg .tick, svg .time { fill: var(--soft); font-size: 10.5px }
svg .grid { stroke: var(--grid) }
svg .moment { stroke: var(--accent); stroke-width: 2; visibility: hidden }
svg .moment:target { visibility: visible }
svg rect.phase { fill: var(--panel); stroke: var(--line) }
svg .planned { fill: none; stroke-dasharray: 3 2 }${FAMILIES}
svg .band { opacity: .09 }
svg rect.page { fill: var(--warning); stroke: var(--warning) }
svg rect.ticket { fill: var(--warning-ground); stroke: var(--warning) }
svg rect.violation { fill: var(--fail); fill-opacity: .25; stroke: var(--fail); stroke-width: 2 }
svg rect.led, svg rect.leader { fill: var(--leader) }
svg rect.none { fill: var(--text) }
svg rect.follower, svg rect.running { fill: var(--follower) }
svg rect.learner { fill: var(--learner) }
svg rect.candidate { fill: var(--candidate); stroke: var(--text); stroke-dasharray: 2 2 }
svg rect.paused { fill: url(#hatch-paused); stroke: var(--paused) }
svg rect.down { fill: none; stroke: var(--down) }
svg rect.stale-leader { fill: url(#hatch-stale); stroke: var(--leader) }
#hatch-paused .ground, #hatch-stale .ground { fill: none }
#hatch-paused .ink { fill: var(--paused) }
#hatch-stale .ink { fill: var(--leader) }
svg .in.phase, svg .in.led, svg .beside { fill: var(--soft) }
svg .in.none, svg .in.page { fill: var(--ground) }
svg .in.leader { fill: var(--on-leader) }
svg .in.candidate { fill: #fff }
svg .plate { fill: var(--ground); opacity: .85 }
svg .in.stale-leader { paint-order: stroke; stroke: var(--ground); stroke-width: 3px }
svg .area.ok { fill: var(--ok) }
svg .area.late { fill: var(--late) }
svg .area.fail { fill: var(--fail) }
svg .area.unknown { fill: var(--unknown) }
svg .line { fill: none; stroke-width: 1.2 }
svg .line.p50 { stroke: var(--p50) }
svg .line.p99 { stroke: var(--p99) }
svg .line.max { stroke: var(--max); stroke-width: .8 }
svg .line.failed-p50 { stroke: var(--fail); stroke-width: 2.4 }
svg .line.failed-max { stroke: var(--fail); stroke-dasharray: 2 2 }
${comparedLooks.map((look, i) => `svg .line.${look} { stroke: var(--${RUNS[i]}); stroke-dasharray: ${i < 3 ? 'none' : '4 2'} }`).join('\n')}
svg .line.availability { stroke: var(--availability); stroke-width: 1.5 }
svg .placed { fill: var(--follower) }
svg .misplaced { fill: var(--bad) }
.sequence { width: 100%; font-size: 13px; line-height: 22px }
.sequence caption { padding-bottom: 4px; font-weight: 600; text-align: left }
.sequence th, .sequence td { padding: 0 6px; border: 0; vertical-align: top }
.sequence .at { width: 1%; color: var(--soft); text-align: right; white-space: nowrap }
.sequence svg { width: auto; min-width: 0; height: 22px; fill: currentColor }
.sequence svg text { font-size: 12px }
.sequence .lanes { position: relative; width: 1% }
.sequence .lanes svg { position: absolute; top: 0; width: calc(100% - 12px); height: 100% }
.sequence .broken { background: var(--bad-ground); color: var(--bad); font-weight: 600 }
.sequence .heading { background: var(--open-ground); font-weight: 600 }
.sequence .folded { color: var(--soft) }
.waterfalls { width: 100%; font-size: 13px; line-height: 22px }
.waterfalls th, .waterfalls td { padding: 0 12px 0 0; border: 0; vertical-align: top }
.waterfalls tbody { border-top: 1px solid var(--line); break-inside: avoid }
.waterfalls tbody th { color: var(--text); font-size: inherit; overflow-wrap: anywhere }
.waterfalls .call { width: 31% }
.waterfalls td:last-child { width: 21%; padding-right: 0 }
.waterfalls .call div { display: flex; overflow-wrap: anywhere }
.waterfalls .call [aria-hidden] { color: var(--soft); white-space: pre }
.waterfalls code { color: var(--soft) }
.waterfalls .call ~ td span, .waterfalls code, .waterfalls small { display: inline-block }
.waterfalls .bars { position: relative; width: 26%; min-width: 160px }
.waterfalls .bars > svg { position: absolute; top: 0; width: calc(100% - 24px); min-width: 0; height: 100%; overflow: visible }
.waterfalls svg text { fill: var(--soft); font-size: 10px }
.waterfalls .outlasts { color: var(--bad); font-weight: 600 }
figcaption { margin-top: 10px }
figcaption p { margin: 8px 0 0 }
.key { display: inline-block; margin-right: 16px; white-space: nowrap }
.key i { display: inline-block; width: 14px; height: 10px; margin-right: 6px; background: var(--colour); border: 1px solid var(--colour) }
.key i.line, .key i.follower, .key i.running, .key i.learner { height: 2px; border: 0; vertical-align: 3px }
.key i.failed-p50, .key i.failed-max { --colour: var(--fail) }
.key i.failed-p50 { height: 3px }
.key i.failed-max { background: repeating-linear-gradient(90deg, var(--colour) 0 2px, transparent 2px 4px) }
.key i.down { background: none }
.key i.paused, .key i.stale-leader { background: repeating-linear-gradient(90deg, var(--colour) 0 2px, transparent 2px 5px) }
.key i.stale-leader { --colour: var(--leader) }
${comparedLooks.map((look, i) => `.key i.${look} { --colour: var(--${RUNS[i]}) }`).join('\n')}
${['leader', 'follower', 'candidate', 'learner', 'paused', 'down', 'ok', 'late', 'fail', 'unknown', 'p50', 'p99', 'max'].map((name) => `.key i.${name} { --colour: var(--${name}) }`).join('\n')}
@media screen and (max-width: 700px) {
  body { padding: 20px 16px 48px }
  svg { min-width: 720px }
  figure { overflow-x: auto }
  summary { flex-wrap: wrap }
  .section > summary h3 { flex: 1 1 80% }
}`

/**
 * In print, all sections are open, and the first page has room for the timeline. Browsers leave out backgrounds unless
 * told otherwise, and with them the colours of the legend and the verdict.
 */
const PRINT = `
@page { margin: 16mm 14mm }
@media print {
  * { -webkit-print-color-adjust: exact; print-color-adjust: exact }
  body { max-width: none; padding: 0; font-size: 10px }
  details::details-content { display: block; block-size: auto; content-visibility: visible }
  details > :not(summary, details), details details { margin-left: 0 }
  details > :last-child { margin-bottom: 8px }
  details details { border-bottom: 0; border-top: 1px dotted var(--line-strong) }
  summary, .section > summary { padding: 6px 0 }
  summary::before { display: none }
  h1 { font-size: 20px }
  h2 { margin: 16px 0 4px; font-size: 15px }
  .titled > h2 { font-size: 13px }
  .sequence, .waterfalls { font-size: 10px }
  h3, .sentence { font-size: 12px }
  h4 { margin: 8px 0 2px; font-size: 11px }
  p, ul, ol, pre, dl, .scroll, .figures, .sentence, .quote { margin-top: 0; margin-bottom: 8px }
  h2, h3, h4, summary, p:has(+ pre), p:has(+ ul) { break-after: avoid }
  tr, svg, pre, .figures, .verdict, dl div { break-inside: avoid }
  .verdict { margin: 12px 0 8px; padding: 8px 14px }
  .verdict strong, .verdict .sign { font-size: 18px }
  .verdict .line { font-size: 12px }
  .figures div { padding: 6px 12px }
  .figures strong { font-size: 17px }
  .kicker { display: none }
  a { color: inherit }
  code, pre { font-size: 9px }
  pre { padding: 5px 8px }
  small, th, dt, .note, figcaption, .quote { font-size: 9px }
  td, th { padding: 2px 10px 2px 0 }
  .scroll { overflow: visible }
  dl { grid-template-columns: repeat(4, 1fr); gap: 4px 16px }
  figcaption { margin-top: 4px }
  figcaption p { max-width: none }
  .timeline { max-height: 110mm }
  .map svg { max-height: 55mm }
  .map.labelled svg { max-height: 130mm }
  figure.map svg.large { width: 100%; max-height: 220mm }
  .advice { margin: 8px 0; padding: 6px 10px; font-size: 11px; break-inside: avoid }
  details.page { display: none }
}`

export const look = [
  `:root { color-scheme: light dark; ${LIGHT} }`,
  `@media screen and (prefers-color-scheme: dark) { :root { ${DARK} } }`,
  PAGE,
  CHART,
  PRINT,
].join('\n')
