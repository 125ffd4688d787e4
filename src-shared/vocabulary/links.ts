/** The name of a link, such as `web->db`. */

export const linkName = (from: string, to: string): string => `${from}->${to}`

/** Returns the caller and the called service of a link. */
export const endsOf = (link: string): [from: string, to: string] => link.split('->') as [string, string]
