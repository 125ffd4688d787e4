/** Fills in Postman's `{{variables}}`: with their values, or with placeholders for what is kept, fresh or secret. */
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import { isWhollySecret } from '../credentials'
import { secretFor } from '../../descriptions/texts/found-secrets'
import { withoutPlaceholders } from '../../descriptions/texts/names'
import { PASSWORD, UNIQUE } from '../recorded/made'
import type { CollectionItem, Variable } from './collection'

export const VARIABLE = /\{\{([^{}]{1,200})\}\}/g
/** Values can contain variables, also in a circle. */
const DEPTH_MAX = 10
/** of all texts in a collection, since a short text can stand for a huge one */
const FILLED_CHARS_MAX = 64 * 1024 * 1024
/** what a look-up counts as, so that empty values have a bound too */
const CHARS_PER_VARIABLE = 50

/** The dynamic variables that have an equal. */
const DYNAMIC: [RegExp, string][] = [
  [/^\$(?:guid|randomUUID)$/, '${uuid}'],
  [/^\$isoTimestamp$/, '${now}'],
  [/^\$random(?:Example)?Email$/, `user${UNIQUE}@example.com`],
  [/^\$randomUserName$/, `user${UNIQUE}`],
]
/** The nearest generators for the others. */
const APPROXIMATIONS: [RegExp, string][] = [
  [/^\$(?:timestamp|randomInt|randomPrice)$/, '${counter}'],
  [/^\$randomDate/, '${now}'],
  [/^\$randomBoolean$/, 'true'],
  [/^\$randomPassword$/, PASSWORD],
  [/^\$random\w*(?:Url|Image)$/, 'https://example.com/${counter}'],
  [/^\$randomPhoneNumber/, '202-555-0100'],
  [/^\$/, `text${UNIQUE}`],
]

/** The variables of one collection. Those of an environment count more than its own. */
export class CollectionVariables {
  /** dynamic variables that were approximated */
  readonly approximated = new Set<string>()
  private readonly scopes = new Map<readonly Variable[], Map<string, Variable>>()
  private charsLeft = FILLED_CHARS_MAX

  constructor(
    private readonly file: string,
    private readonly environment: readonly Variable[],
  ) {}

  /**
   * @param keptAs returns the placeholder of a variable that another request sets, if this one can wait for it
   * @throws FaultlineError `usage` if the texts grow beyond their bound
   */
  fill(text: string, item: CollectionItem, keptAs: (name: string) => string | undefined, depth = 0): string {
    this.charsLeft -= text.length + CHARS_PER_VARIABLE
    if (this.charsLeft < 0) throw new FaultlineError('usage', message.importers.problems.endless(this.file))
    const valueOf = (name: string): string => {
      this.charsLeft -= CHARS_PER_VARIABLE
      const computed = textSetBy(item, name)
      const written = this.scopeOf(item.variables).get(name)
      const value = computed ?? written?.value ?? ''
      const kept = computed === undefined ? keptAs(name) : undefined
      if (kept !== undefined) return kept
      if (name.startsWith('$') && value === '') return this.dynamic(name)
      const isHidden = (written?.isSecret || isWhollySecret(name, value)) && value.replace(VARIABLE, '') !== ''
      if (value === '' || isHidden || depth === DEPTH_MAX) return secretFor(name.replace(/^vault:/, ''))
      return this.fill(value, item, keptAs, depth + 1)
    }
    const parts = text.split(VARIABLE)
    const filled = parts
      .map((part, index) => (index % 2 === 0 ? withoutPlaceholders(part) : valueOf(part)))
      .filter(Boolean)
    // A dollar sign at the end of one part must not form a placeholder with the next.
    return filled
      .map((part, index) => (filled[index + 1]?.startsWith('{') ? part.replace(/\$$/, () => '${$}') : part))
      .join('')
  }

  private scopeOf(own: readonly Variable[]): Map<string, Variable> {
    if (!this.scopes.has(own)) {
      const given = [...own, ...this.environment].filter(({ value, isSecret }) => value !== '' || isSecret)
      this.scopes.set(own, new Map(given.map((one) => [one.name, one])))
    }
    return this.scopes.get(own)!
  }

  private dynamic(name: string): string {
    const equal = DYNAMIC.find(([pattern]) => pattern.test(name))
    if (!equal) this.approximated.add(`{{${name}}}`)
    return (equal ?? APPROXIMATIONS.find(([pattern]) => pattern.test(name))!)[1]
  }
}

/** Returns the text that a script gives to a variable before the request is sent. */
export function textSetBy({ before }: CollectionItem, name: string): string | undefined {
  const value = before.findLast(({ sets }) => sets.has(name))?.sets.get(name)
  return value && 'text' in value && !value.text.includes(`{{${name}}}`) ? value.text : undefined
}
