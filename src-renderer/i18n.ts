/** The texts of the window. */
import { texts } from '@shared/languages'

export const t = texts.window

/** Returns the name of a field of plans, such as `cluster.nodes`. */
export const fieldName = (path: string): string =>
  t.plans.fields[path.replaceAll('.', '_') as keyof typeof t.plans.fields]
