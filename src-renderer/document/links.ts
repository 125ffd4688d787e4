/** The actions of links in a document. A link without an action is shown as text. */
import { inject, type InjectionKey } from 'vue'

export interface DocumentLinks {
  /** opens the details of a fault */
  fault?(id: string): void
  /** opens the result of a run */
  run?(id: string): void
  /** shows a time on the timeline; ms since load start */
  moment?(atMs: number): void
}

export const LINKS: InjectionKey<DocumentLinks> = Symbol('links')

export const useLinks = (): DocumentLinks => inject(LINKS, {})
