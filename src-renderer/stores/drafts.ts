/** Unsaved texts of plans. They are kept in the window's storage, so that they survive a restart or a crash. */
import { jsonOf } from '@shared/text'

const DRAFTS = 'faultline.drafts'

export interface PlanDraft {
  /** id of the plan in the library, or `new-…` for a plan that was never saved */
  key: string
  name: string
  text: string
  /** version of the file that the text is based on; absent = there is no file */
  version?: string
}

const stored = (): PlanDraft[] => (jsonOf(localStorage.getItem(DRAFTS) ?? '') ?? []) as PlanDraft[]

/** Returns all drafts, the newest first. */
export const allDrafts = (): PlanDraft[] => stored().toReversed()

/** @throws when there is no space left */
const store = (all: readonly PlanDraft[]): void => localStorage.setItem(DRAFTS, JSON.stringify(all))

/** Keeps a draft in place of the former one with its key. @throws when there is no space left */
export const storeDraft = (draft: PlanDraft): void => store([...stored().filter(({ key }) => key !== draft.key), draft])

export const forgetDraft = (key: string): void => store(stored().filter((draft) => draft.key !== key))

/** Keeps the unsaved changes of a plan that was renamed. */
export function moveDraft(from: string, to: string): void {
  store(
    stored()
      .filter(({ key }) => key !== to)
      .map((draft) => (draft.key === from ? { ...draft, key: to } : draft)),
  )
}

/** Removes a draft, and returns it so that `storeDraft` can restore it. */
export function takeDraft(key: string): PlanDraft | null {
  const taken = allDrafts().find((draft) => draft.key === key) ?? null
  forgetDraft(key)
  return taken
}
