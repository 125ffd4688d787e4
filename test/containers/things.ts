/** Creates and lists things in the tests' container engine. That may be the user's, so all of them have a label. */
import { randomBytes } from 'node:crypto'
import { onTestFinished } from 'vitest'
import { z } from 'zod'
import type { Engine } from '../../src-main/lab/containers/engine'
import { labelsOf, removeLabelled } from '../../src-main/lab/containers/labels'
import { BASE_IMAGE } from '../container-engine/images.mjs'

/** Returns an id for `labelsOf`. What has that label is removed after the test. */
export function newLabId(engine: Engine): string {
  const id = `test-${randomBytes(4).toString('hex')}`
  onTestFinished(async () => void (await removeLabelled(engine, id)))
  return id
}

/** @param settings of `POST /containers/create` @returns its id */
export async function startContainer(engine: Engine, labId: string, command: string[], settings = {}): Promise<string> {
  const body = { Image: BASE_IMAGE, Cmd: command, Labels: labelsOf(labId), ...settings }
  const { Id } = await engine.call('POST', '/containers/create', { body, schema: z.object({ Id: z.string() }) })
  await engine.call('POST', `/containers/${Id}/start`)
  return Id
}

/** Returns the sorted names of what has the label of a lab; without a lab, of all that the engine has. */
export async function namesWith(engine: Engine, labId?: string) {
  const label = labId === undefined ? undefined : Object.entries(labelsOf(labId)).map((pair) => pair.join('='))
  const list = (path: string) =>
    engine.call('GET', path, { query: { all: true, filters: label && { label } }, schema: z.any() })
  return {
    containers: (await list('/containers/json')).map(({ Names }) => Names[0].slice(1)).toSorted(),
    networks: (await list('/networks')).map(({ Name }) => Name).toSorted(),
    volumes: ((await list('/volumes')).Volumes ?? []).map(({ Name }) => Name).toSorted(),
  }
}

/** Removes the images whose tags have the unique name of a test's project: the project's own, and the lab's builds. */
export async function removeImagesOf(engine: Engine, project: string): Promise<void> {
  const images = await engine.call('GET', '/images/json', { schema: z.any() })
  for (const tag of images.flatMap(({ RepoTags }) => RepoTags ?? []))
    if (tag.includes(project)) await engine.call('DELETE', `/images/${tag}`)
}
