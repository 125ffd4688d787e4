import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { faultCalled } from '@shared/plan/faults'
import { catalogue, type CatalogueFault, type CatalogueParameter } from '@shared/plan/faults/catalogue'
import { searchFaults } from '@shared/plan/faults/search'
import { definitionList } from '../layout'
import { words } from '../options'
import { usageError } from '../values'
import { verb } from '../verb'

const say = texts.commands.faults

export const faults = verb({
  example: 'faultline faults slow network',
  argument: words('NAME | WORD…', [0, 10], texts.help.verbs.faults.argument, 'fault'),
  async run({ argument, out }) {
    const all = catalogue()
    const name = argument.join(' ')
    if (name === '') {
      list(all, out.line)
      out.document({ faults: all })
      return
    }
    const called = faultCalled(name) // some faults have other common names
    const found = searchFaults(name).faults
    const fault = all.find((candidate) => candidate.fault === called) ?? (found.length === 1 ? found[0] : undefined)
    if (!fault) {
      if (found.length === 0) throw usageError(message.commands.faults.unknown(name), message.commands.faults.areListed)
      out.line([...entriesOf(found), '', say.hint].join('\n'))
      out.document({ faults: found })
      return
    }
    if (fault.fault !== name) out.line(`${say.otherName(name, fault.fault)}\n`)
    describe(fault, out.line)
    out.document({ faults: [fault] })
  },
})

type Line = (text: string) => void

function list(all: readonly CatalogueFault[], line: Line): void {
  const nameWidth = Math.max(...all.map(({ fault }) => fault.length))
  for (const [family, members] of Map.groupBy(all, (one) => one.family))
    line([familyName(family), ...entriesOf(members, nameWidth), ''].join('\n'))
  line(say.hint)
}

const familyName = (family: CatalogueFault['family']): string => texts.window.faults.families[family].toLowerCase()

const entriesOf = (some: readonly CatalogueFault[], nameWidth = 0): string[] =>
  definitionList(some.map(({ fault, help }) => [fault.padEnd(nameWidth), translated(help)]))

function describe(
  { fault, family, help, everyday, caution, targets, parameters, example }: CatalogueFault,
  line: Line,
): void {
  const { labelled, noted } = texts.grammar
  line(labelled(noted(fault, familyName(family)), translated(help)))
  line(say.everyday(everyday.map(translated)))
  if (caution !== null) line(`\n${say.caution(translated(caution))}`)
  line(`\n${say.targets[targets]}`)
  const rows = parameters.map((one) => [one.name, noted(translated(one.help), rangeOf(one))] as const)
  if (rows.length > 0) line(['', say.parameters, ...definitionList(rows)].join('\n'))
  line(`\n${texts.help.headings.example}\n  - ${example}`)
}

function rangeOf({ kind, options, least, most, initial }: CatalogueParameter): string {
  const range = least === null || most === null ? [] : [`${least}–${most}`]
  const values = options.length > 0 ? options.join(' | ') : texts.grammar.clauses([say.kinds[kind], ...range])
  const without = initial === null ? texts.help.required : initial === '' ? say.optional : texts.help.default(initial)
  return texts.grammar.separate([values, without])
}
