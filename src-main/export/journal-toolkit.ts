/** Reads the `journal.json` of the Chaos Toolkit. Each action that calls `faults.py` is named by its arguments. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { jsonOf } from '@shared/text'
import { type JournalMoment, isObject, lastLine, listAt, textAt, valueAtKeys } from './journal-entries'
import { timeOf } from './journal-times'

const say = message.journals.evidence

/** @param activities those of the method, then the rollbacks */
export function momentsOfToolkit(activities: readonly unknown[]): JournalMoment[] {
  const moments: JournalMoment[] = []
  for (const activity of activities) {
    const [script = '', action, id, step = '0'] = listAt(activity, 'activity', 'provider', 'arguments').map(String)
    if (!/(?:^|\/)faults\.py$/.test(script) || (action !== 'begin' && action !== 'end')) continue
    const name = lastLine(textAt(activity, 'activity', 'name')) || `${action} ${id ?? ''}`.trim()
    const time = (key: string): number => timeOf(valueAtKeys(activity, key), `"${name}".${key}`)
    const failure = failureOf(activity, name)
    if (action === 'begin' && step === '0' && id !== undefined) {
      moments.push({
        id,
        requestedMs: time('start'),
        effectiveMs: time('end'),
        endedMs: null,
        evidence:
          failure === null ? { kind: 'applied', text: say.actionSucceeded(name) } : { kind: 'failed', text: failure },
        ...rolesIn(textAt(activity, 'output', 'stdout')),
      })
      continue
    }
    for (const moment of moments.filter((one) => one.endedMs === null && (id === undefined || one.id === id))) {
      if (failure === null && action === 'end') moment.endedMs = time('end')
      else if (failure !== null && action === 'end') moment.undoFailure ??= failure
      else if (failure !== null && moment.evidence.kind !== 'failed')
        moment.evidence = { kind: 'failed', text: failure }
    }
  }
  return moments
}

/** The Toolkit says that an action has succeeded whatever its exit code, and also in a dry run. */
function failureOf(activity: unknown, name: string): Text | null {
  const code = valueAtKeys(activity, 'output', 'status')
  if (code === 0 && valueAtKeys(activity, 'status') === 'succeeded') return null
  const said = lastLine(textAt(activity, 'output', 'stderr')) || lastLine(listAt(activity, 'exception').join(''))
  if (said !== '') return say.actionFailed(name, said)
  return typeof code === 'number' ? say.actionExited(name, code) : say.actionInterrupted(name)
}

function rolesIn(text: string): Pick<JournalMoment, 'roles'> {
  const roles = jsonOf(text)
  return isObject(roles) && Object.values(roles).every((node) => typeof node === 'string')
    ? { roles: roles as Record<string, string> }
    : {}
}
