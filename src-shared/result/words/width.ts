/** The width of texts in a terminal, where a Chinese character takes two columns. */

const WIDE = /[\u1100-\u115F\u2E80-\uA4CF\uAC00-\uD7A3\uF900-\uFAFF\uFE30-\uFE6F\uFF00-\uFF60\uFFE0-\uFFE6]/

/** Returns what each column of a terminal shows. The second column of a wide character is empty. */
export const terminalCells = (text: string): string[] =>
  Array.from(text).flatMap((character) => (WIDE.test(character) ? [character, ''] : character.split('')))

export const widthOf = (text: string): number => terminalCells(text).length

export const padded = (text: string, width: number): string => text + ' '.repeat(Math.max(0, width - widthOf(text)))

/** Ends a text with an ellipsis where it is wider than `columns`. */
export const shortened = (text: string, columns: number): string =>
  widthOf(text) > columns
    ? `${terminalCells(text)
        .slice(0, columns - 1)
        .join('')}…`
    : text

/** Breaks a text at spaces, and between Chinese characters, but not after an opening or before a closing mark. */
export function wrapped(text: string, width: number): string[] {
  const lines = ['']
  for (const word of text.match(/\s*[（《「]*(?:[^\s\u2E80-\u9FFF（]+|\S)[，。；：、？！）》」”]*/g) ?? []) {
    const longer = `${lines.at(-1)}${word.replace(/^\s+/, ' ')}`.trimStart()
    if (widthOf(longer) > width && lines.at(-1) !== '') lines.push(word.trimStart())
    else lines[lines.length - 1] = longer
  }
  return lines
}
