/** Links on a command line. A shell takes the `>` of `web->pay` for a redirection, so `web:pay` means the same. */

export const linkFrom = (typed: string): string => typed.trim().replace(':', '->')

export const typedLink = (link: string): string => link.replace('->', ':')
