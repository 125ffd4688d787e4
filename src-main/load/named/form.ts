/** Learns what the answers to one request have in common, and finds where a later one departs from that. */
import { GARBLED, INJECTED } from '@shared/run/figures/wrong-answer'
import type { Departure } from '@shared/run/records/answers'
import { type Fields, isFields } from '@shared/text'
import { FIELD_NAME } from './shape'

/** Fewer values than this don't show what is usual. */
export const LEARNED_MIN = 5
const DEPTH_MAX = 5
/** The first items stand for the whole list. */
const ITEMS_MAX = 5
const PLACES_MAX = 300
/** What programs print for a value that they don't have. */
const NO_VALUE = /\b(?:undefined|NaN)\b|\[object Object\]|<nil>/

/** A body that is not JSON. */
export class Unparsed {
  constructor(
    readonly type: 'empty' | 'html' | 'text',
    readonly text: string,
  ) {}
}

/** What the answers have had at one place of their body. */
export class Form {
  count = 0
  private readonly types = new Set<string>()
  private objects = 0
  private readonly fields = new Map<string, Form>()
  private items: Form | undefined
  /** whether a value was 0 or an empty text, and whether one was neither that nor null */
  private hadBlank = false
  private hadContent = false
  private hadNoValue = false

  /** @param room how many more places the whole form may get */
  constructor(
    private readonly room = { places: PLACES_MAX },
    private readonly depth = 0,
  ) {}

  learn(value: unknown): void {
    this.count++
    const type = typeOf(value)
    this.types.add(type)
    this.hadBlank ||= isBlank(value)
    this.hadContent ||= value !== null && !isBlank(value)
    this.hadNoValue ||= showsNoValue(value)
    if (Array.isArray(value)) for (const item of value.slice(0, ITEMS_MAX)) (this.items ??= this.below())?.learn(item)
    if (type !== 'object') return
    this.objects++
    for (const [key, field] of Object.entries(value as Fields)) {
      const form = this.fields.get(key) ?? (FIELD_NAME.test(key) ? this.below() : undefined)
      if (form) this.fields.set(key, form).get(key)!.learn(field)
    }
  }

  /**
   * Returns how a value differs from all that were learned. New fields, empty lists, and values where there was only
   * null are no departures.
   */
  departures(value: unknown, field = ''): Departure[] {
    if (this.count < LEARNED_MIN || (this.types.size === 1 && this.types.has('null'))) return []
    const type = typeOf(value)
    if (!this.types.has(type)) return [{ how: type === 'null' ? 'null' : 'type', field }]
    if (!this.hadNoValue && showsNoValue(value)) return [{ how: 'undefined', field }]
    if (!this.hadBlank && isBlank(value)) return [{ how: 'blank', field }]
    if (Array.isArray(value))
      return value.slice(0, ITEMS_MAX).flatMap((item) => this.items?.departures(item, `${field}[]`) ?? [])
    if (type !== 'object') return []
    return [...this.fields].flatMap(([key, form]): Departure[] => {
      const inner = field ? `${field}.${key}` : key
      if (Object.hasOwn(value as Fields, key)) return form.departures((value as Fields)[key], inner)
      return form.count === this.objects && form.count >= LEARNED_MIN && form.hadContent
        ? [{ how: 'missing', field: inner }]
        : []
    })
  }

  /**
   * Whether an error that a fault made up stands in place of content. A fallback may quote it in a field of its own, such
   * as `reason`, which shows that the service has noticed it.
   *
   * @param isChecked the request's own checks have found its content, so a page may quote the error too
   */
  isDisplaced(value: unknown, isChecked: boolean): boolean {
    if (value instanceof Unparsed || typeof value === 'string') return !isChecked
    const lacksContent = !isChecked && (this.count < LEARNED_MIN || this.departures(value).length > 0)
    const holdsError = (form: Form | undefined, part: unknown): boolean => {
      if (typeof part === 'string') return isInjected(part) && form?.hadContent === true
      if (Array.isArray(part)) return part.some((item) => holdsError(form?.items, item))
      if (!isFields(part)) return false
      const isWholeBody = Object.keys(part).length === 1 && isInjected(part.error)
      if (isWholeBody ? part === value || lacksContent || form?.hadContent : part.error === GARBLED && lacksContent)
        return true
      return Object.entries(part).some(([key, field]) => holdsError(form?.fields.get(key), field))
    }
    return holdsError(this, value)
  }

  private below(): Form | undefined {
    return this.depth < DEPTH_MAX && this.room.places-- > 0 ? new Form(this.room, this.depth + 1) : undefined
  }
}

function typeOf(value: unknown): string {
  if (value instanceof Unparsed) return value.type
  if (value === null) return 'null'
  if (typeof value !== 'object') return typeof value
  return Array.isArray(value) ? 'list' : 'rawJSON' in value ? 'number' : 'object'
}

const isBlank = (value: unknown): boolean => value === 0 || value === ''
const isInjected = (value: unknown): boolean => typeof value === 'string' && value.includes(INJECTED)

const showsNoValue = (value: unknown): boolean =>
  value instanceof Unparsed ? NO_VALUE.test(value.text) : typeof value === 'string' && NO_VALUE.test(value)
