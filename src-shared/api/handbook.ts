/** The messages about the handbook. The shell answers them, so help works without the engine. */
import { z } from 'zod'

const handbookPage = z.object({
  folder: z.string(),
  /** unique among all folders */
  name: z.string(),
  title: z.string(),
  /** Markdown, in the window's language if the page is translated */
  text: z.string(),
  /** the English text of a translated page, since links name its headings; null = `text` is English */
  original: z.string().nullable(),
})
export type HandbookPage = z.infer<typeof handbookPage>

/** An address as a page has it. The shell refuses every other one. */
const mention = z.object({ page: z.string().max(100), address: z.string().min(1).max(2_000) })

export const handbookChannels = {
  /** in the order in which to read them */
  'handbook:pages': { by: 'shell', request: z.object({}), response: z.array(handbookPage) },
  /** returns a `data:` address; null = this installation lacks the picture, as packages lack the screenshots */
  'handbook:picture': { by: 'shell', request: mention, response: z.string().nullable() },
  /** opens a web page in the user's browser */
  'handbook:browse': { by: 'shell', request: mention, response: z.void() },
} as const
