/** The checks of `doctor` for what compose projects need: a container engine, Compose, and the image of the lab's containers. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { findCompose } from '../lab/containers/compose'
import { type Engine, findEngine, ignoring, LAB_IMAGE } from '../lab/containers/engine'
import { emulationWarning, inspectedImage } from '../lab/containers/platforms'
import type { Check } from './doctor'

const say = message.containerEngine.doctor

/** @param needed whether the user has asked about a compose project; otherwise it is no problem if they are missing */
export async function checkContainers(needed: boolean): Promise<{ engine: Check; compose: Check; image?: Check }> {
  const found = (name: Text, what: Text): Check => ({
    name,
    ok: true,
    problem: null,
    found: what,
    remedy: null,
    needed,
  })
  const missing = (name: Text, error: unknown): Check => {
    if (!(error instanceof FaultlineError)) throw error
    const advice = [error.text, ...(error.remedy ? [error.remedy] : []), ...(needed ? [] : [say.optional])]
    const remedy = message.grammar.sentences(advice)
    return { name, ok: !needed, problem: needed ? error.text : null, found: null, remedy, needed }
  }

  let compose: Check
  try {
    const { version, program, args } = findCompose()
    compose = found('Compose', `${version} (${[program, ...args].join(' ')})`)
  } catch (error) {
    compose = missing('Compose', error)
  }
  try {
    const engine = await findEngine()
    const what = say[engine.name](engine.version, engine.endpoint)
    return { engine: found(say.engine, what), compose, image: await checkImage(engine) }
  } catch (error) {
    return { engine: missing(say.engine, error), compose }
  }
}

/** The first run pulls the image, so it is never a problem if it is missing. */
async function checkImage(engine: Engine): Promise<Check> {
  const image = await engine.call('GET', `/images/${LAB_IMAGE}/json`, { schema: inspectedImage }).catch(ignoring(404))
  const finding = image
    ? { found: LAB_IMAGE, remedy: emulationWarning(engine, image) }
    : { found: null, remedy: say.pulled(LAB_IMAGE) }
  return { name: say.image, ok: true, problem: null, needed: false, ...finding }
}
