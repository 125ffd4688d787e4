/** Finds the placeholders in a text. `placeholders.ts` fills them in. */
export const PLACEHOLDER = /\$\{([^{}]*)\}/g

export const namesIn = (text: string): string[] => [...text.matchAll(PLACEHOLDER)].map((match) => match[1]!)
