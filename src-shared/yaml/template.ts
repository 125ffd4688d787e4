/** Tells the placeholders of a template, such as `${NODES}`, from those that variables have in `cluster.env`. */
import { isPair, visit } from 'yaml'
import { readYaml } from './yaml'

export const TEMPLATE_PLACEHOLDER = /\$\{(\w+)\}/g
const PLACEHOLDER_OF_VARIABLE = /\$\{([\w.]+)\}/g
const OTHER_DOLLAR = '\uE003'

/**
 * YAML reads `${X}` as the start of a map in some places. These private characters replace its signs one by one, so
 * that positions stay.
 */
export const masked = (text: string, placeholder = TEMPLATE_PLACEHOLDER): string =>
  text.replace(placeholder, '\uE000\uE001$1\uE002')
export const unmasked = (text: string): string => text.replace(/\uE000\uE001(\w+)\uE002/g, '${$1}')

/** Hides the dollar signs in the values of variables, also in variants and comparisons. Positions stay. */
export function withVariablesHidden(text: string): string {
  const document = text.includes('$') ? readYaml(masked(text, PLACEHOLDER_OF_VARIABLE)) : null
  let [hidden, copied] = ['', 0]
  visit(document, {
    Scalar(place, { range }, ancestors) {
      const path = ancestors.flatMap((node) => (isPair(node) ? [String(node.key)] : [])).join('.')
      if (place === 'key' || !range || !/(?:^|\.)cluster\.env\./.test(path)) return
      hidden += text.slice(copied, range[0]) + text.slice(range[0], range[1]).replaceAll('$', OTHER_DOLLAR)
      copied = range[1]
    },
  })
  return hidden + text.slice(copied)
}

export const withVariablesShown = (text: string): string => text.replaceAll(OTHER_DOLLAR, '$')
