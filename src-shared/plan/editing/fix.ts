/** Turns the suggestion of a problem into an edit, so that one click corrects it. */
import { isAbout } from '../../languages/message'
import { isMessage, type Text } from '../../languages/text'
import { choicesOf } from '../../yaml/nearest'
import { addItem, setValue, startOf, type TextEdit } from '../../yaml/edit'
import type { Problem } from '../../yaml/source'

/** Keys that are written as paths or pairs. Their suggestions are words within the key. */
const COMPOSED = /^(variants\.|zones\.links\.|compare$|compare\.vary\.)/

/** Words that a person can choose from at a glance. A longer list is in the help and the completion. */
const CHOICES_MAX = 6

/** Returns an edit for each value that a problem suggests. */
export function fixesOf(text: string, problem: Problem): { value: Text; edit: TextEdit }[] {
  const choices: Text[] = isMessage(problem.suggestion) ? [problem.suggestion] : choicesOf(problem.suggestion)
  return choices.slice(0, choices.length > CHOICES_MAX ? 0 : undefined).flatMap((value) => {
    const edit = fixOf(text, { ...problem, suggestion: value })
    return edit ? [{ value, edit }] : []
  })
}

/**
 * Returns null if a person has to decide: there is no suggestion, it offers several values, or it concerns a variant.
 */
export function fixOf(
  text: string,
  { line, column, path, message, suggestion, replacement, addsTo }: Problem,
): TextEdit | null {
  if (suggestion === null || COMPOSED.test(path) || isAbout(message, 'planSyntax.variants.inVariant')) return null
  if (typeof suggestion === 'string' && choicesOf(suggestion).length > 1) return null
  const from = offsetOf(text, line, column)
  if (replacement)
    return {
      from,
      to:
        from + (replacement.length === 'line' ? /^.*/.exec(text.slice(from))![0].trimEnd().length : replacement.length),
      insert: replacement.text,
    }
  if (isMessage(suggestion)) return null
  if (addsTo) return editOf(addItem(text, addsTo, suggestion))
  const key = path.split('.').at(-1)!
  if (isAbout(message, 'planSyntax.map.unknownKey')) return { from, to: from + key.length, insert: suggestion }
  const setting = /^([\w.]+): (.+)$/s.exec(suggestion)
  if (setting) {
    const [, name = '', value = ''] = setting
    const place = name === 'blastRadius' ? name : `${path.slice(0, path.length - key.length)}${name}`
    return editOf(setValue(text, place, value))
  }
  // A value of a variant or a comparison is somewhere else than its path says.
  return startOf(text, path) === from ? editOf(setValue(text, path, suggestion)) : null
}

const editOf = (result: ReturnType<typeof setValue>): TextEdit | null => ('edit' in result ? result.edit : null)

/** Line and column count from 1. */
export function offsetOf(text: string, line: number, column: number): number {
  let start = 0
  for (let number = 1; number < line; number++) start = text.indexOf('\n', start) + 1
  return Math.min(text.length, start + column - 1)
}
