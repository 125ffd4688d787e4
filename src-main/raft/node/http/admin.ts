/** /admin/…: transfers leadership, makes snapshots, adds and removes members. Requires the run's token. */
import { createHash, timingSafeEqual } from 'node:crypto'
import type { ServerResponse } from 'node:http'
import { type Message, packed } from '@shared/languages/text'
import type { ChangeInProgress } from '../../core/types'
import type { NodeParts } from '../assemble'
import { say } from '../say'
import { receiveBody } from './body'
import { type NodeApi, type HttpRoute, sendError, sendJson, sendMethodNotAllowed } from './route'

const { declined } = say

const BODY_BYTES_MAX = 4_096

interface Context {
  node: NodeApi
  parts: NodeParts
  response: ServerResponse
}

type Action = (context: Context, body: Record<string, unknown>) => void | Promise<void>

/** To add an action, write its function below and list it here. */
const ACTIONS: Record<string, Action> = { transfer, snapshot, members }

export const admin: HttpRoute = {
  prefix: '/admin/',
  handle({ request, response, method, path, node }) {
    if (!isAuthorized(request.headers.authorization, node.config.token)) {
      response.setHeader('www-authenticate', 'Bearer')
      return sendError(response, 401, "/admin requires the run's token: send Authorization: Bearer <token>")
    }
    const name = path.slice(admin.prefix.length)
    const action = Object.hasOwn(ACTIONS, name) ? ACTIONS[name] : undefined
    if (action === undefined)
      return sendError(response, 404, `unknown path ${path}; the actions are ${Object.keys(ACTIONS).join(', ')}`)
    if (method !== 'POST') return sendMethodNotAllowed(response, ['POST'])
    receiveBody(request, BODY_BYTES_MAX, (body) => {
      if (body.kind !== 'whole') return sendError(response, 413, `the body may have at most ${BODY_BYTES_MAX} bytes`)
      const fields = parse(body.bytes)
      if (fields === null) return sendError(response, 400, 'the body is not a JSON object')
      const { parts, phase } = node
      if (parts === null || phase !== 'serving')
        return decline(response, 503, phase === 'stopping' ? declined.stopping : declined.starting)
      Promise.resolve(action({ node, parts, response }, fields)).catch((error: unknown) =>
        sendError(response, 500, String(error)),
      )
    })
  },
}

async function transfer({ node, response }: Context, { to, ...others }: Record<string, unknown>): Promise<void> {
  if (typeof to !== 'string' || hasAny(others))
    return sendError(response, 400, 'the body of a transfer must be {"to": id}')
  const answer = await node.transfer(to)
  if (answer.ok) return sendJson(response, 200, { leader: to, ms: Number(answer.durationMs.toFixed(3)) })
  if (answer.reason === 'not-leader') return sendNotLeader(response, answer)
  if (answer.reason === 'unknown') return decline(response, 504, declined.transferUnknown(to))
  const refusals = {
    'given-up': declined.transferGivenUp(to),
    self: declined.alreadyLeader(to),
    'not-a-voter': declined.notVoter(to),
    busy: declined.busy,
    silent: declined.silent(to),
  }
  decline(response, 409, refusals[answer.reason])
}

async function snapshot({ parts, response }: Context, fields: Record<string, unknown>): Promise<void> {
  if (hasAny(fields)) return sendError(response, 400, 'a snapshot takes no parameters')
  const { index, isNew, kind } = await parts.snapshotter.make()
  sendJson(response, 200, { snapshot: index, new: isNew, kind })
}

function members({ node, parts: { driver }, response }: Context, fields: Record<string, unknown>): void {
  const { add, remove, learner = false, force = false, atOnce = false, ...others } = fields
  const areFlags =
    typeof learner === 'boolean' &&
    typeof force === 'boolean' &&
    typeof atOnce === 'boolean' &&
    (remove === undefined || !(learner || atOnce)) &&
    !(learner && atOnce)
  const id = add ?? remove
  if (typeof id !== 'string' || (add !== undefined && remove !== undefined) || !areFlags || hasAny(others)) {
    return sendError(
      response,
      400,
      'the body must be {"add": id} or {"remove": id}; optional: "learner": true to add a node without a vote, "atOnce": true to add one that has not caught up, "force": true',
    )
  }
  const isKnown = id === node.config.id || node.config.peers.some((peer) => peer.id === id)
  if (add !== undefined && !isKnown) return decline(response, 409, declined.noAddress(id))
  const answer = driver.changeMembership(
    add === undefined ? { remove: id } : { add: id, asLearner: learner, atOnce },
    force,
  )
  if (answer.ok) {
    const { voters, learners } = driver.status().membership
    return sendJson(response, 200, { index: answer.index, voters, learners })
  }
  switch (answer.reason) {
    case 'not-leader':
      return sendNotLeader(response, answer)
    case 'would-lose-quorum':
      return decline(response, 409, declined.wouldLoseQuorum(answer.answering, answer.needed))
    case 'busy':
      return decline(response, 409, busyText(answer.inProgress))
    case 'not-ready':
      return decline(response, 503, declined.notReady)
    case 'already-member':
      return decline(response, 409, declined.alreadyMember(id))
    case 'not-a-member':
      return decline(response, 409, declined.notMember(id))
    case 'last-voter':
      return decline(response, 409, declined.lastVoter(id))
  }
}

function busyText(inProgress: ChangeInProgress): Message {
  switch (inProgress.kind) {
    case 'add':
      return declined.adding(inProgress.node)
    case 'remove':
      return declined.removing(inProgress.node)
    case 'transfer':
      return declined.transferring(inProgress.node)
    case 'commit':
      return declined.committing
  }
}

/** `error` is the English text. The engine shows `text`, which is the same as a message. */
function decline(response: ServerResponse, status: number, why: Message): void {
  sendJson(response, status, { error: why, text: packed(why) })
}

function sendNotLeader(response: ServerResponse, { leader, term }: { leader: string | null; term: number }): void {
  sendJson(response, 421, { error: 'not the leader', leader, term })
}

/** @returns the fields of the body, none if it is empty; null if it is not a JSON object */
function parse(bytes: Buffer): Record<string, unknown> | null {
  if (bytes.length === 0) return {}
  try {
    const body: unknown = JSON.parse(bytes.toString('utf8'))
    return typeof body === 'object' && body !== null && !Array.isArray(body) ? (body as Record<string, unknown>) : null
  } catch {
    return null // answered with 400
  }
}

function hasAny(fields: object): boolean {
  return Object.keys(fields).length > 0
}

/** Compares digests, so that the time taken reveals neither the length nor the content of the token. */
function isAuthorized(header: string | undefined, token: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest()
  return header !== undefined && timingSafeEqual(digest(header), digest(`Bearer ${token}`))
}
