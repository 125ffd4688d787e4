import { FaultlineError } from '@shared/failure'
import { texts, words } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { faultCalled } from '@shared/plan/faults'
import { catalogue, type CatalogueFault, type CatalogueParameter } from '@shared/plan/faults/catalogue'
import { searchFaults } from '@shared/plan/faults/search'
import { localized, named } from '../output'
import type { Verb } from '../verb'

export const faults: Verb = {
  name: 'faults',
  usage: '[NAME | WORDS]',
  summary: 'list the faults that a plan can inject, find one by everyday words, or describe it with its parameters',
  example: 'faultline faults slow network',
  words: [0, 10],
  accepts: ['fault'],
  async run({ positionals, out }) {
    const all = catalogue()
    const name = positionals.join(' ')
    if (name === '') {
      list(all, out.line)
      out.document({ faults: all })
      return
    }
    const called = faultCalled(name) // some faults have other common names
    const found = searchFaults(name).faults
    const fault = all.find((candidate) => candidate.fault === called) ?? (found.length === 1 ? found[0] : undefined)
    if (!fault) {
      if (found.length === 0)
        throw new FaultlineError('usage', `Unknown fault "${name}".`, '`faultline faults` lists all faults.')
      for (const one of found) out.line(entryOf(one))
      out.line(HINT)
      out.document({ faults: found })
      return
    }
    if (fault.fault !== name) out.line(`"${name}" is called "${fault.fault}" in Faultline.\n`)
    describe(fault, out.line)
    out.document({ faults: [fault] })
  },
}

type Line = (text: string) => void

function list(all: readonly CatalogueFault[], line: Line): void {
  for (const [index, { fault, family, help }] of all.entries()) {
    if (family !== all[index - 1]?.family) line(`${index === 0 ? '' : '\n'}${familyName(family)}`)
    line(`  ${entryOf({ fault, help })}`)
  }
  line(HINT)
}

const familyName = (family: CatalogueFault['family']): string => texts.window.faults.families[family].toLowerCase()

const HINT = '\n`faultline faults NAME` shows the targets and parameters of a fault.'
const entryOf = ({ fault, help }: Pick<CatalogueFault, 'fault' | 'help'>): string =>
  `${named(fault.padEnd(16))} ${help}`

function describe(
  { fault, family, help, everyday, caution, targets, parameters, example }: CatalogueFault,
  line: Line,
): void {
  line(`${fault} (${familyName(family)}): ${translated(help)}`)
  line(`In other words: ${words.series(everyday.map(translated))}`)
  if (caution !== null) line(`\nCaution: ${caution}`)
  line(`\nTargets: ${targets}`)
  if (parameters.length > 0) line('\nParameters:')
  for (const parameter of parameters)
    line(`  ${parameter.name.padEnd(16)} ${translated(parameter.help)} (${rangeOf(parameter)})`)
  line(`\nExample:\n  - ${example}`)
}

function rangeOf({ kind, options, least, most, initial }: CatalogueParameter): string {
  const values =
    options.length > 0
      ? options.join(' | ')
      : least === null || most === null
        ? localized(kind)
        : `${localized(kind)}, ${least}–${most}`
  const without =
    initial === null
      ? localized('required')
      : initial === ''
        ? localized('optional')
        : `${localized('default')} ${initial}`
  return `${values}; ${without}`
}
