/**
 * Requests to etcd's JSON gateway on the client port. Numbers of 64 bits arrive as strings, and fields that are 0,
 * false or empty are left out.
 */
import type { Text } from '@shared/languages/text'
import { jsonOf } from '@shared/text'
import { ask as askHttp } from '../../lab/processes/http'

export type GatewayAnswer = { ok: true; body: Record<string, unknown> } | { ok: false; status: number; why: Text }

/** Never rejects. `status` is 0 without an answer. */
export async function askGateway(
  port: number,
  path: string,
  request: object,
  withinMs: number,
): Promise<GatewayAnswer> {
  const { status, text, why } = await askHttp(port, path, withinMs, { method: 'POST', body: JSON.stringify(request) })
  const body = jsonOf(text) as Record<string, unknown> | null
  if (status === 200 && body) return { ok: true, body }
  return { ok: false, status, why: why ?? String(body?.['message'] ?? body?.['error'] ?? text.trim()) }
}
