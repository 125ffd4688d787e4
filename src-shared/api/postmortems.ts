/** The messages about the postmortem of a drill. */
import { z } from 'zod'
import { drillResult } from '../run/drills/drill-result'
import { postmortem, postmortemFormatNames } from '../run/drills/postmortem'

const { run } = drillResult.shape

export const postmortemChannels = {
  /** returns what people have written so far */
  'postmortem:read': { by: 'files', request: z.object({ run }), response: postmortem },
  'postmortem:write': { by: 'files', request: z.object({ run, postmortem }), response: z.void() },
  /** saves the whole postmortem as a file; null = the dialog was canceled */
  'postmortem:save': {
    by: 'shell',
    request: z.object({ run, format: z.enum(postmortemFormatNames) }),
    response: z.object({ path: z.string().nullable() }),
  },
} as const
