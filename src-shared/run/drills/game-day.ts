/** A game day is a drill that a team plays together. A game master, who knows the truth, leads it from another window. */
import { z } from 'zod'
import { severities, type TeamRole } from '../../vocabulary/drills'

export const TEXT_LENGTH_MAX = 1_000
export const PERSON_LENGTH_MAX = 60

/** What somebody writes during a game day. */
export const typedText = z.string().trim().min(1).max(TEXT_LENGTH_MAX)
const person = z.string().trim().max(PERSON_LENGTH_MAX)

/** The commander decides, the operator acts, and the communicator informs the others. '' = nobody yet. */
export const roles = z.object({ commander: person, operator: person, communicator: person } satisfies Record<
  TeamRole,
  unknown
>)
export type Roles = z.infer<typeof roles>
export const roleNames = roles.keyof().options

export const severity = z.literal(severities)

/** The address of the game master's page ends with this. */
export const MASTER_PAGE = '#master'
/** With this parameter, it shows the scenarios, beginning with the drill that the parameter names. */
export const SCENARIO_PARAMETER = 'scenario'
/** The keys of the game master's window. They differ, so that a second press can't show it by accident. */
export const MASTER_KEYS = { show: ['Ctrl', 'Shift', 'G'], hide: ['F9'] } as const

/** A move of the game master. */
export const masterMove = z.discriminatedUnion('kind', [
  /** the first fault follows within seconds */
  z.object({ kind: z.literal('start') }),
  /** values are written as in a plan. It is possible after the start */
  z.object({
    kind: z.literal('add-fault'),
    fault: z.string().max(100),
    target: z.string().max(200),
    values: z.record(z.string().max(100), z.string().max(1_000)),
  }),
  /** only one that was added */
  z.object({ kind: z.literal('end-fault'), id: z.string().max(100) }),
  z.object({ kind: z.literal('message'), from: person.min(1), text: typedText }),
  /** `text`: null = the drill's next hint */
  z.object({ kind: z.literal('hint'), text: typedText.nullable() }),
  z.object({ kind: z.literal('note'), text: typedText }),
  /** the team is asked for its last answer, and then opens the debrief */
  z.object({ kind: z.literal('finish') }),
])
export type MasterMove = z.infer<typeof masterMove>
