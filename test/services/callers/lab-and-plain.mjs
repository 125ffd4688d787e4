/** Runs the project without the lab, and asks its containers, with or without the lab, in the same way. */
import { randomBytes } from 'node:crypto'
import { Agent, get } from 'node:http'
import { text } from 'node:stream/consumers'
import { setTimeout as delay } from 'node:timers/promises'
import { z } from 'zod'
import { runCompose } from '../../../src-main/lab/containers/compose'
import { labelsOf, removeLabelled } from '../../../src-main/lab/containers/labels'
import { resolveProject } from '../../../src-main/lab/containers/project'
import { NODE_LABEL } from '../../../src-main/applications/compose/generated-project'

export { findEngine } from '../../../src-main/lab/containers/engine'

/** Starts the project as `compose up` does, under a name of its own. */
export async function startPlain(engine, folder) {
  const name = `plain-${randomBytes(4).toString('hex')}`
  const labels = labelsOf(name)
  const project = resolveProject([`${folder}/compose.yaml`], [])
  const each = (all, change) => Object.fromEntries(Object.entries(all).map(([key, one]) => [key, change(one, key)]))
  const services = each(project.services, (service) => ({ ...service, labels }))
  const networks = each(project.networks, (network, key) => ({ ...network, labels, name: `${name}_${key}` }))
  const remove = () => removeLabelled(engine, name)
  await runCompose(engine, { name, services, networks }, ['up', '--detach'], { folder }).catch(async (error) => {
    await remove()
    throw error
  })
  const labelsFor = (service) => [`com.docker.compose.project=${name}`, `com.docker.compose.service=${service}`]
  return { name, remove, callerIn: (service) => callerWith(engine, labelsFor(service)) }
}

/** @param labId the name of the lab's folder */
export const callerInLab = (engine, labId, node) =>
  callerWith(engine, [...Object.entries(labelsOf(labId)).map((pair) => pair.join('=')), `${NODE_LABEL}=${node}`])

/** Returns a function that sends requests to a container from inside, so that they pass nothing of the lab. */
async function callerWith(engine, label) {
  const schema = z.array(z.object({ Id: z.string() }))
  let connection
  for (let attempts = 300; !connection; attempts--) {
    const [container] = await engine.call('GET', '/containers/json', { query: { filters: { label } }, schema })
    connection = container && (await engine.dial(container.Id, 80).catch(() => null))
    if (!connection && attempts === 0) throw new Error(`no container with ${label.join(' and ')} listens`)
    if (!connection) await delay(200)
  }
  const socket = Object.assign(connection, { setKeepAlive() {}, setTimeout() {}, ref() {}, unref() {} })
  const agent = Object.assign(new Agent({ keepAlive: true, maxSockets: 1 }), { createConnection: () => socket })
  return (path) =>
    new Promise((resolve, reject) => {
      get({ path, agent }, (answer) =>
        text(answer).then(
          (body) => resolve({ status: answer.statusCode, body, tookMs: Number(answer.headers['took-ms']) }),
          reject,
        ),
      ).on('error', reject)
    })
}
