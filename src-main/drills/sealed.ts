/**
 * Sealed drill files. The plan is compressed and encrypted, so that nobody reads it by accident, in an editor or a
 * search. The key is part of Faultline: whoever wants to cheat can.
 */
import { createCipheriv, createDecipheriv, createHash, randomBytes } from 'node:crypto'
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { z } from 'zod'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { type DrillReference, drillReference } from '@shared/run/drills/drill'
import { jsonOf } from '@shared/text'
import type { SealedSystems } from './own-system'

const VERSION = 1
const CIPHER = 'aes-256-gcm'
const PLAN_BYTES_MAX = 1024 * 1024
const key = createHash('sha256').update('faultline drill').digest()

const REFERENCES_MAX = 100
const OWN_ID = /^plan-[0-9a-f]{12}$/

const box = z.object({ iv: z.string(), tag: z.string(), plan: z.string() })
type Box = z.infer<typeof box>
/** The references have a box of their own, which earlier versions ignore. They would tell whether anything happens. */
const sealedFile = box.extend({
  faultlineDrill: z.number(),
  references: box.optional(),
  /** the marks of the descriptions that its plan names, and their names */
  systems: z.array(z.string()).optional(),
  names: z.array(z.string()).optional(),
  id: z.string().regex(OWN_ID).optional().catch(undefined),
})

export interface SealedDrill {
  plan: string
  /** the one that its author knows it by, whatever the paths in the plan; absent = it follows from the plan */
  id?: string | undefined
  references: DrillReference[]
  systems: SealedSystems
}

/** A copy of a drill that ships doesn't take its id, because the two would be one entry in the list. */
export function sealedText({ plan, id, references, systems: { marks, names } }: SealedDrill): string {
  const file: z.infer<typeof sealedFile> = {
    faultlineDrill: VERSION,
    ...(OWN_ID.test(id ?? '') && { id }),
    ...boxOf(plan),
    ...(marks.length > 0 && { systems: marks, names }),
    ...(references.length > 0 && { references: boxOf(JSON.stringify(references.slice(0, REFERENCES_MAX))) }),
  }
  return `${JSON.stringify(file, null, 2)}\n`
}

/**
 * Returns null if the text is not a sealed file.
 * @throws FaultlineError for a damaged file, or one of a newer version
 */
export function readSealed(text: string): SealedDrill | null {
  const file = sealedFileIn(text)
  if (!file) return null
  const { id, references, systems: marks = [], names = [] } = file
  return {
    plan: contentOf(file),
    id,
    references: references ? referencesIn(references) : [],
    systems: { marks, names },
  }
}

function referencesIn(boxed: Box): DrillReference[] {
  const references = z
    .array(drillReference)
    .max(REFERENCES_MAX)
    .safeParse(jsonOf(contentOf(boxed)))
  if (!references.success) throw damaged()
  return references.data
}

function sealedFileIn(text: string): z.infer<typeof sealedFile> | null {
  if (!text.trimStart().startsWith('{')) return null
  const file = sealedFile.safeParse(jsonOf(text))
  if (!file.success) return null
  if (file.data.faultlineDrill !== VERSION)
    throw new FaultlineError('usage', message.debriefs.errors.newerVersion, message.debriefs.errors.update)
  return file.data
}

function boxOf(text: string): Box {
  const iv = randomBytes(12)
  const cipher = createCipheriv(CIPHER, key, iv)
  const content = Buffer.concat([cipher.update(deflateRawSync(text)), cipher.final()])
  return { iv: iv.toString('base64'), tag: cipher.getAuthTag().toString('base64'), plan: content.toString('base64') }
}

function contentOf({ iv, tag, plan }: Box): string {
  try {
    const decipher = createDecipheriv(CIPHER, key, Buffer.from(iv, 'base64'))
    decipher.setAuthTag(Buffer.from(tag, 'base64'))
    const content = Buffer.concat([decipher.update(Buffer.from(plan, 'base64')), decipher.final()])
    return inflateRawSync(content, { maxOutputLength: PLAN_BYTES_MAX }).toString('utf8')
  } catch {
    throw damaged()
  }
}

const damaged = (): FaultlineError =>
  new FaultlineError('usage', message.debriefs.errors.damaged, message.debriefs.errors.askAgain)
