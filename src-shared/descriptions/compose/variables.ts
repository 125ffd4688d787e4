/** The variables in which a container of the lab differs from that of the user's project. */
import type { Service } from '../description'
import { filledTextFor, type PlaceholderContext } from '../texts/placeholders'

/** Returns the variables that the description or the plan has set, filled in. They replace those of the project. */
export const changedVariablesOf = (
  { composed, description }: Service,
  context: PlaceholderContext,
  node: string,
): Record<string, string> =>
  Object.fromEntries(
    (composed?.changedVariables ?? []).flatMap((name) => {
      const value = filledTextFor(description.env[name]!, context, node)
      return value === null ? [] : [[name, value]]
    }),
  )
