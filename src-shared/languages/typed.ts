type Placeholder<T> = T extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholder<Rest> : never

/** Returns sentences by their English form. A placeholder that the English one doesn't have is a type error. */
export const messagesOf = <const M extends Record<string, string>>(
  messages: M & {
    [English in keyof M]: [Placeholder<M[English]>] extends [Placeholder<English>] ? string : 'unknown placeholder'
  },
): Readonly<Record<string, string>> => messages
