/** Keeps the latest survey of each compose project in the data folder, since nothing is written into the user's. */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, realpathSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { ALL_HOSTS } from '@shared/descriptions/compose/outside-hosts'
import { type ProjectSurvey, surveySchema } from '@shared/descriptions/compose/survey'
import { type Description, isContainer, namedRequestsOf, servicesAndSteps } from '@shared/descriptions/description'
import type { Configured } from '@shared/descriptions/texts/contexts'
import { jsonOf } from '@shared/text'
import { replaceFile } from '../../files/write'
import { dataFolder } from '../../lab/processes/paths'

/**
 * Returns null if there is no valid survey of this version of the project.
 * @param home the folder of the description, which has `compose`
 */
export function readSurvey(description: Description, home: string): ProjectSurvey | null {
  const file = fileOf(description, home)
  const { data } = surveySchema.safeParse(existsSync(file) ? jsonOf(readFileSync(file, 'utf8')) : null)
  return data?.version === description.compose!.version ? data : null
}

/** Returns null also if the description has changed in a way that matters. The next survey then keeps the links of the stored one. */
export function currentSurvey(description: Description, home: string): ProjectSurvey | null {
  const survey = readSurvey(description, home)
  return survey?.written === writtenVersionOf(description) ? survey : null
}

/** Changes with what a description sends, and with what decides where its services listen and whom they call. */
export function writtenVersionOf(description: Description): string {
  const own = description.compose!.hasOwnRequests ? namedRequestsOf(description) : []
  const requests = own.map(({ intended: _intended, ...sent }) => sent)
  // An earlier answer may allow all hosts without a change of the description.
  const hosts = description.compose!.allow?.filter((host) => host !== ALL_HOSTS) ?? []
  const services = servicesAndSteps(description).map(({ name, composed, port, at, cwd, description: { env, run } }) =>
    JSON.stringify([
      name,
      composed!.written.port,
      composed!.written.kind,
      port,
      at,
      cwd,
      composed!.usualEnv ?? env,
      run,
    ]),
  )
  return createHash('sha256')
    .update(JSON.stringify([requests, services.toSorted(), ...hosts]))
    .digest('hex')
}

/** Whether the current survey has watched the project with these settings and variables. */
export const wasSurveyed = (configured: Configured): boolean =>
  currentSurvey(configured.description, configured.home)?.configurations?.includes(configurationOf(configured)) ?? false

/** Returns the `configurations` of a survey that has just watched this one. */
export const configurationsWith = (configured: Configured): string[] => [
  ...new Set(currentSurvey(configured.description, configured.home)?.configurations).add(configurationOf(configured)),
]

function configurationOf({ description, settings }: Configured): string {
  const variables = servicesAndSteps(description).map((one) => JSON.stringify([one.name, one.description.env]))
  return createHash('sha256')
    .update(JSON.stringify([settings, variables.toSorted()]))
    .digest('hex')
}

export function saveSurvey(description: Description, home: string, survey: ProjectSurvey): void {
  const file = fileOf(description, home)
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 })
  replaceFile(file, `${JSON.stringify(survey, null, 2)}\n`)
}

/** Descriptions share a survey if they run the same services of the same files, and the same ones as containers. */
function fileOf(description: Description, home: string): string {
  const files = description.compose!.files.map((file) => resolve(realpathSync(home), file))
  const services = servicesAndSteps(description).map((service) => `${service.name} ${isContainer(service)}`)
  const hash = createHash('sha256').update(JSON.stringify([files, services.toSorted()]))
  return join(dataFolder().root, 'surveys', `${hash.digest('hex')}.json`)
}
