/**
 * Configures zod. Imported before any schema, since zod would otherwise try `new Function`, which violates the content
 * policy.
 */
import { z } from 'zod'

z.config({ jitless: true })
