/** A node whose command is a wrapper stops when the wrapped program does. */
import { randomUUID } from 'node:crypto'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { Lab } from '../../../src-main/lab/lab'
import { ended, exited, hasExited, launchProgram } from '../../../src-main/lab/processes/processes'
import { NodeProcesses } from '../../../src-main/applications/nodes/node-processes'
import { type NodeSetting, RunningNode } from '../../../src-main/applications/nodes/running-node'
import { folderWith } from '../../folder'
import { until } from '../../until'

/** It ignores SIGTERM, and works until the test creates the file `done`. */
const SERVER = `trap '' TERM; : >$1.ready; until [ -e done ]; do sleep 0.02; done; : >$1.drained`

/** Starts a node with a wrapped server for each name, and sends it SIGTERM. Resolves when the wrappers have died. */
async function draining(...names: string[]) {
  const [dir, token] = [folderWith({ 'server.sh': SERVER }), randomUUID()]
  const launch: Lab['launchProgram'] = (path, args, name, log, options) =>
    launchProgram(path, args, { name, token, logFile: join(dir, log), ...options })
  const processes = new NodeProcesses({ token, nodesDir: dir, launchProgram: launch } as Lab)
  const shell = { node: 'web', program: '/bin/sh', env: {}, dir, isUnprivileged: false }
  const commands = names.map((name) => ({ ...shell, name, args: ['-c', `sh server.sh ${name}; exit`] }))
  const node = new RunningNode({ place: { id: 'web' }, processes, nowNs: () => 0 } as NodeSetting, commands, [])
  onTestFinished(() => void node.kill('SIGKILL'))
  const areAll = (state: string): boolean => names.every((name) => existsSync(join(dir, `${name}.${state}`)))
  await until('the servers are ready', () => areAll('ready'))
  node.kill('SIGTERM')
  await until('the wrappers have died', () => node.children.length === 0)
  return { dir, node, processes, areAll }
}

it.each([[['api']], [['api', 'jobs']]])('the programs behind the wrappers %j finish their work', async (names) => {
  const { dir, node, areAll } = await draining(...names)
  expect(hasExited(node)).toBe(false)
  writeFileSync(join(dir, 'done'), '')
  await exited(node, 20_000)
  expect([node.signalCode, areAll('drained')]).toEqual(['SIGTERM', true])
})

it('a wrapped program is killed when its grace period is over', async () => {
  const { node, processes } = await draining('api')
  await ended(node, 0)
  expect(node.signalCode).toBe('SIGKILL')
  await until('no process is left', () => processes.pidsOf('web').length === 0)
})
