/** Finds the placeholders in a text. `placeholders.ts` fills them in. */
export const PLACEHOLDER = /\$\{([^{}]*)\}/g

export const namesIn = (text: string): string[] => [...text.matchAll(PLACEHOLDER)].map((match) => match[1]!)

/** Returns a text for a request in which nothing is a placeholder. `${$}` stands for a dollar sign. */
export const withoutPlaceholders = (text: string): string => text.replaceAll('${', () => '${$}{')
