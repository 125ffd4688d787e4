/** A question of call by call may be a bug, so a result with one is no all-clear. */
import type { Effects } from '@shared/call-by-call/effects'
import { message } from '@shared/languages/message'
import type { BlindSpot } from '@shared/run/blind-spots'

export function openQuestions({ questions = [] }: Pick<Effects, 'questions'>): BlindSpot[] {
  if (questions.length === 0) return []
  const names = [...new Set(questions.map(({ request }) => request))]
  return [{ kind: 'open-questions', names, sentence: message.openQuestions.open(questions.length, names) }]
}
