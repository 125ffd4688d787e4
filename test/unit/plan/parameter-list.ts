/** Parameters as the handbook's pages list them. A parameter without a remark is required. */
import type { CatalogueParameter } from '@shared/plan/faults/catalogue'

export const parameterList = (parameters: readonly CatalogueParameter[]): string =>
  parameters
    .map((parameter) => {
      const [values, initial] = [valuesOf(parameter), defaultOf(parameter)]
      const details =
        values === null
          ? initial === null
            ? ''
            : `; ${initial}`
          : ` (${initial === null ? values : `${values}, ${initial}`})`
      return `- \`${parameter.name}\`: ${parameter.help.english.replace(EXAMPLE, '')}${details}\n`
    })
    .join('')

/** The range of a parameter already shows how its values are written. */
const EXAMPLE = /, e\.g\. (?:\w+: )?[^\s,;]+(?:, or [^\s,;]+)?/

/** null = every text is accepted, or the description names the accepted words */
function valuesOf({ help, least, most, options }: CatalogueParameter): string | null {
  if (options.length > 0)
    return options.every((option) => new RegExp(String.raw`\b${option}\b`).test(help)) ? null : options.join(' · ')
  if (least === null || most === null) return null
  return least.startsWith('-') ? `${least} to ${most}` : `${least}–${most}`
}

/** null = required, or the description names the default */
const defaultOf = ({ help, initial }: CatalogueParameter): string | null =>
  initial === null || help.english.includes('default:') ? null : initial === '' ? 'optional' : `default ${initial}`
