/** What the services share: a server, calls with a timeout, and the weakness that is switched on. */
import { Agent, createServer, request } from 'node:http'

export const has = (weakness) => process.env.WEAKNESS === weakness

export const failure = (status, message) => Object.assign(new Error(message), { status })

/** Answers each request with the JSON that `answer` returns for its method and path. */
export function serve(answer) {
  createServer(async (incoming, response) => {
    incoming.resume()
    const [status, body] = await answer(incoming.method, incoming.url).then(
      (value) => [200, value],
      (error) => [error.status ?? 500, { error: error.message }],
    )
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  }).listen(Number(process.env.PORT), '127.0.0.1', 4096)
}

const agent = new Agent({ keepAlive: true })

/** @param timeoutMs 0 waits for ever */
export const call = (method, url, timeoutMs, { isHeadOnly = false, takesPart = false } = {}) =>
  new Promise((resolve, reject) => {
    let hasHead = false
    const sent = request(url, { method, agent }, (response) => {
      hasHead = true
      if (isHeadOnly) clearTimeout(timer)
      let text = ''
      response.setEncoding('utf8').on('data', (part) => (text += part))
      response.on('error', (error) => (takesPart ? resolve({}) : reject(error)))
      response.on('end', () => {
        if (response.statusCode !== 200) return reject(failure(response.statusCode, text))
        const body = JSON.parse(text)
        return 'error' in body ? reject(failure(502, text)) : resolve(body)
      })
    })
    const giveUp = () => sent.destroy(Object.assign(failure(504, 'timed out'), { hasHead }))
    const timer = timeoutMs > 0 ? setTimeout(giveUp, timeoutMs) : undefined
    sent
      .on('error', reject)
      .on('close', () => clearTimeout(timer))
      .end()
  })

/** Repeats an action at once while `mayRepeat` accepts its error. */
export async function attempts(most, mayRepeat, action) {
  for (let left = most - 1; ; left--) {
    try {
      return await action()
    } catch (error) {
      if (left === 0 || !mayRepeat(error)) throw error
    }
  }
}
