/** The texts of the window. */
import { texts } from '@shared/languages'

export const t = texts.window

/** Returns the name of a field of plans, such as `cluster.nodes`. A field without a name keeps its path. */
export const fieldName = (path: string): string =>
  t.plans.fields[path.replaceAll('.', '_') as keyof typeof t.plans.fields] ?? path
