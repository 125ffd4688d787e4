import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { planDurationMs } from '@shared/plan/time/phases'
import { duration } from '@shared/result/words/numbers'
import { readPlanFile } from '../../plans/plan-files'
import { shipped, type Shipped, type ShippedKind } from '../../plans/shipped'
import { aligned } from '../layout'
import { verb } from '../verb'

const say = texts.commands.plans

/** What each kind is for, and the verb that it is made for. */
const kinds: Record<ShippedKind, string> = say.kinds

export const plans = verb({
  example: 'faultline plans',
  async run({ out }) {
    const all = shipped().map((one) => ({ ...one, ...factsOf(one) }))
    for (const [kind, heading] of Object.entries(kinds)) {
      const rows = all
        .filter((one) => one.kind === kind)
        .map(({ name, lasts, title }) => [`  ${name}`, lasts, translated(title)])
      out.line([heading, ...aligned(rows), ''].join('\n'))
    }
    out.line(say.hint)
    out.document({ plans: all.map(({ name, kind, title, file }) => ({ name, kind, title, file })) })
  },
})

/** The title of a drill would tell what fails. */
function factsOf({ kind, file }: Shipped): { title: string; lasts: string } {
  const { plan } = readPlanFile(file)
  if (kind === 'drill') return { title: plan.drill?.service ?? '', lasts: '' }
  return { title: plan.title, lasts: kind === 'comparison' ? '' : duration(planDurationMs(plan)) }
}
