/** The texts in the files that ship. They are English already; other languages list them by their English form. */
export const shipped: Readonly<Record<string, string>> = {}
