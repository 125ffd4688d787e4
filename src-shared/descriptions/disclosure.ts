/** The list of all that a description runs on this computer, which a person reads before trusting it. */
import { z } from 'zod'
import { textSchema } from '../languages/schema'

/** All texts are filled in and escaped. */
const disclosedItem = z.object({
  /** with the nodes, unless it is the same for all: `server (n1, n2)` */
  name: z.string(),
  text: z.string(),
  /** the content of a file */
  lines: z.array(z.string()).optional(),
  /** a remark by Faultline */
  note: textSchema.optional(),
})
export type DisclosedItem = z.infer<typeof disclosedItem>

/** Everything that a description runs on this computer. */
export const disclosure = z.array(
  z.object({
    section: z.enum([
      'containers',
      'commands',
      'programs',
      'env',
      'files',
      'values',
      'settings',
      'requests',
      'data',
      'host',
    ]),
    items: z.array(disclosedItem),
  }),
)
export type Disclosure = z.infer<typeof disclosure>
