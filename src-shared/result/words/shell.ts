/** Quotes the words of commands that a person is asked to type. */

/** Returns a path or a value as it has to be typed in a shell. */
export const shellWord = (word: string): string =>
  /^[\w./-][\w./=-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
