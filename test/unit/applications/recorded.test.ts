import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { withDrafted } from '@shared/drafts/more-requests'
import { requestsOfExchanges } from '@shared/drafts/recorded/requests'
import { serviceOf, usersOf, workloadOf } from '../load/named-setup'
import { drafted, draftOf, entry, FORM, redirect, TOKEN, UUID } from './recorded-setup'

describe('a HAR file', () => {
  it('leaves out the polling of socket.io, whose session no load can share', () => {
    const path = '/live/?EIO=4&transport=polling'
    const { requests, leftOut, variables } = drafted(
      entry(`GET ${path}`, { answer: `0{"sid":"${TOKEN}"}` }),
      entry(`POST ${path}&sid=${TOKEN}`, { answer: 'ok' }),
      entry('GET /notes'),
    )
    expect([Object.keys(requests), variables]).toEqual([['get_notes'], []])
    expect(leftOut).toEqual([expect.stringContaining('WebSocket: GET /live/ and POST /live/')])
  })

  it.each([
    [`0{"sid":"${TOKEN}"}`, '"sid":"'],
    [`)]}'\n{"sid": "${TOKEN}"}`, '"sid": "'],
    [`ok=1&sid=${TOKEN}&ttl=60`, 'sid='],
  ])('keeps a token from the text %s', (answer, following) => {
    const { requests } = drafted(entry('GET /hello', { answer }), entry(`GET /news?sid=${TOKEN}`))
    expect([requests.get_hello.keep.sid, requests.get_news.http]).toEqual([{ following }, 'GET /news?sid=${sid}'])
  })

  it('names what it leaves out', () => {
    const { requests, leftOut, text } = drafted(
      entry('GET /', { answer: '<p>', headers: { ':authority': 'x', 'sec-ch-ua': 'x', 'If-None-Match': '"1"' } }),
      entry('GET /app.js'),
      entry('GET /avatar', { sets: { 'Content-Type': 'image/png' } }),
      entry('GET data:image/png;base64,AA=='),
      entry('POST https://stats.example.com/collect'),
      entry('OPTIONS /orders', { headers: { 'Access-Control-Request-Method': 'POST' } }),
      entry(`GET /invitations/${TOKEN}?key=1`, { status: 404 }),
      entry('GET /slow', { status: 0 }),
      entry('GET ws://localhost:8000/live', { status: 101 }),
      entry('POST /photos', { headers: { 'Content-Length': '90000' } }),
    )
    expect(requests).toEqual({ get_home: { to: 'api', http: 'GET /' } })
    expect(leftOut).toEqual([
      'Left out 2 requests for static files.',
      'Left out 1 CORS preflight.',
      'Left out the requests to other hosts: stats.example.com.',
      'Left out requests that did not succeed: GET /invitations/* (404) and GET /slow.',
      'Left out WebSockets and event streams: GET /live.',
      'Left out requests whose body is binary, larger than 32 KiB or not recorded: POST /photos.',
    ])
    for (const sentence of leftOut) expect(text).toContain(`# ${sentence}`)
  })

  it('is read with bodies in base64, fields in place of a text, and entries out of order', () => {
    const order = entry('POST /orders', { status: 201 })
    order.request.postData = { mimeType: FORM, params: [{ name: 'item', value: '茶 1' }] }
    order.response.content = { mimeType: 'application/json', encoding: 'base64', text: btoa('{"id":3}') }
    const { requests } = drafted(
      { ...entry('GET /orders/3'), startedDateTime: '2025-01-01T10:00:01Z' },
      { ...order, startedDateTime: '2025-01-01T11:00:00+01:00' },
    )
    expect(requests.post_orders).toMatchObject({ form: { item: '茶 1' }, keep: { order_id: 'id' } })
    expect(requests.get_order.http).toBe('GET /orders/${order_id}')
  })

  it('says that it has no cookies and no content, and still logs in', () => {
    const page = entry('GET /login')
    page.response.content = { mimeType: 'text/html' }
    const { requests, leftOut } = drafted(
      page,
      entry('POST /login', { form: { _csrf: TOKEN, user: 'ann', password: 'hunter22' }, ...redirect('/inbox') }),
      entry('GET /inbox'),
    )
    expect(requests.get_login.keep).toEqual({ csrf: { input: '_csrf' }, cookies: { cookies: 'all' } })
    expect(requests.get_inbox.headers).toEqual({ Cookie: '${session}' })
    expect(leftOut.join(' ')).toMatch(/no cookies.*lacks the content of 1 answer/)
  })

  it.each([
    ['{"log": {"entries": [', /cut off/],
    ['{"log": {"entries": [{}]}}', /log\.entries\[0\]\.request is missing/],
    ['{"log": {"entries": []}}', /no request that a load can repeat/],
  ])('is refused with its cause: %s', (text, cause) => expect(() => draftOf(text)).toThrow(cause))

  it('may have megabytes, and more routes than a description has room for', () => {
    const page = `<div>${'<a href="/notes/1"><b>'.repeat(100_000)}`
    const orders = Array.from({ length: 2_000 }, (_, id) => [
      entry('POST /orders', { status: 201, answer: { id } }),
      entry(`GET /orders/${id}`),
      entry(`GET /page${'abcdefghijklm'[id % 13]}${'abcdefghijk'[id % 11]}`),
    ])
    const { requests, leftOut } = drafted(entry('GET /', { answer: page }), ...orders.flat())
    expect(Object.keys(requests)).toHaveLength(100)
    expect(leftOut).toEqual(['Left out 46 requests: a description has room for at most 100, and for fewer large ones.'])
  })
})

describe('values of earlier answers', () => {
  it('match a small number only where it names the same kind of thing', () => {
    const { requests, text } = drafted(
      entry('POST /orders', { json: { qty: 1 }, status: 201, answer: { lines: [{ id: 1 }], id: 1 } }),
      entry('GET /orders/1?page=1'),
      entry('GET /products/1'),
      entry('POST /payments', { json: { orderId: 1, amount: 1 } }),
      entry('POST /notes', { json: { order_id: '1' } }),
    )
    expect(requests.post_orders).toMatchObject({ json: { qty: 1 }, keep: { order_id: 'id' } })
    expect(requests.get_order.http).toBe('GET /orders/${order_id}?page=1')
    expect(text).toMatch(/TODO No recorded answer has the id.*\n.*\n.*\n *http: GET \/products\/1\n/)
    expect(requests.post_payments.json).toEqual({ orderId: '${order_id}', amount: 1 })
    expect(requests.post_notes.body).toBe('{"order_id":"${order_id}"}')
  })

  it('come from the creation, if a repeat of the route has used its id', () => {
    const { requests } = drafted(
      entry('GET /notes', { answer: [{ id: 4 }] }),
      entry('GET /notes/4'),
      entry('POST /notes', { form: { text: 'a' }, ...redirect('http://localhost:8000/notes/5?saved') }),
      entry('GET /notes/5'),
    )
    expect(Object.keys(requests)).toHaveLength(3)
    expect(requests.post_notes).toMatchObject({
      ok: 302,
      redirect: '/notes/*',
      keep: { note_id: { location: '/notes/*' } },
    })
  })

  it('are taken from a list only after a creation, also if its form is on that page', () => {
    const page = (links) => `<form><input name=_token value=${TOKEN}></form>${links}`
    const { requests, doubts } = drafted(
      entry('GET /', { answer: page('') }),
      entry('POST /todos', { form: { _token: TOKEN, text: 'a' }, ...redirect('/') }),
      entry('GET /', { answer: page('<a href="/todos/8">') }),
      entry('GET /todos/8'),
    )
    expect(requests.get_home.after).toBeUndefined()
    expect(requests.get_home_2).toMatchObject({ after: 'post_todos', keep: { todo_id: { link: '/todos/*' } } })
    expect(doubts).toBe(0)
  })

  it('stay apart if a request has two of a kind', () => {
    const account = (id) => entry('POST /accounts', { status: 201, answer: { id } })
    const { requests } = drafted(
      account(1),
      account(2),
      entry('POST /transfers', { json: { fromAccount: 1, toAccount: 2 } }),
    )
    expect(new Set(Object.values(requests.post_transfers.json)).size).toBe(2)
    expect(Object.values(requests.post_transfers.json)).toEqual([
      expect.stringContaining('${'),
      expect.stringContaining('${'),
    ])
  })

  it.each([
    [{ answer: `<meta name="csrf-token" content="${TOKEN}">` }, TOKEN, { meta: 'csrf-token' }],
    [{ answer: `<body data-csrf-token="${TOKEN}">` }, TOKEN, { following: 'csrf-token="' }],
    [{ answer: { csrfToken: TOKEN } }, TOKEN, 'csrfToken'],
    [{ sets: { 'X-CSRF-Token': TOKEN } }, TOKEN, { header: 'X-CSRF-Token' }],
    [{ sets: { 'Set-Cookie': `a=1\ncsrftoken=${TOKEN}; Path=/` } }, TOKEN, { cookie: 'csrftoken' }],
    [{ sets: { 'Set-Cookie': `XSRF-TOKEN=${TOKEN}%3D` } }, `${TOKEN}=`, { decodedCookie: 'XSRF-TOKEN' }],
  ])('include a CSRF token in %j', (answer, sent, from) => {
    const { requests, text } = drafted(
      entry('GET /', answer),
      entry('POST /likes', { headers: { 'X-CSRF-Token': sent } }),
    )
    expect(requests.get_home.keep.csrf).toEqual(from)
    expect(requests.post_likes.headers['X-CSRF-Token']).toBe('${csrf}')
    expect(text).not.toContain(TOKEN)
  })
})

describe('what a recording has sent', () => {
  it('is made unique where a service accepts it only once', () => {
    const { requests } = drafted(
      entry('POST /teams', {
        json: { id: UUID, name: 'Red team', contact: 'ann@example.com', color: 'red' },
        headers: { 'Idempotency-Key': 'order-2025-1' },
        status: 201,
        answer: { id: UUID },
      }),
      entry(`GET /teams/${UUID}`),
    )
    expect(requests.post_teams).toMatchObject({
      headers: { 'Idempotency-Key': '${run}-${uuid}' },
      json: {
        id: '${uuid}',
        name: 'Red team ${run}${counter}',
        contact: 'ann${run}${counter}@example.com',
        color: 'red',
      },
      keep: { team_id: '${uuid}' },
    })
    expect(requests.get_team.http).toBe('GET /teams/${team_id}')
  })

  it('gives an edited row a title of its own, if its id comes from a list', () => {
    const note = (title) => entry('POST /notes', { json: { title }, status: 201 })
    const { requests } = drafted(
      note('Milk'),
      note('Rice'),
      entry('GET /notes', { answer: [{ id: 1 }, { id: 2 }] }),
      entry('PUT /notes/2', { json: { title: 'Rice' } }),
      entry('GET /search?q=Rice'),
    )
    expect(Object.keys(requests)).toEqual(['post_notes', 'get_notes', 'put_note', 'get_search'])
    expect(requests.get_notes).toMatchObject({ after: 'post_notes', keep: { note_id: '[0].id' } })
    expect(requests.put_note.json).toEqual({ title: 'Rice${run}${counter}' })
  })

  it('makes up a password only for the account that it has created', () => {
    const signUp = entry('POST /register', { json: { username: 'tester', password: 'tester' }, status: 201 })
    const loginOf = (username) =>
      drafted(signUp, entry('POST /login', { json: { username, password: 'tester' } })).requests.post_login.json
    expect(loginOf('tester')).toEqual({ username: '${username}', password: '${password}' })
    expect(loginOf('admin')).toEqual({ username: 'admin', password: '${env.PASSWORD}' })
  })

  it('has no password and no value of a session', () => {
    const { requests, text, variables } = drafted(
      entry('POST /login', { json: { email: 'ann@example.com', password: 'hunter22' }, answer: { token: TOKEN } }),
      entry('GET /me', { headers: { Authorization: `Bearer ${TOKEN}` } }),
      entry('GET /admin', { headers: { Authorization: `Basic ${btoa('root:hunter23')}` } }),
      entry(`GET /feed;jsessionid=A1B2C3D4?sid=A1B2C3D4`),
    )
    expect(requests.post_login).toMatchObject({ json: { email: 'ann@example.com' }, keep: 'token', setup: true })
    expect(requests.get_me.headers).toEqual({ Authorization: 'Bearer ${token}' })
    expect(text).not.toMatch(/hunter|A1B2|f3a9/)
    expect(variables).toEqual(['PASSWORD', 'SID'])
  })

  it('asks for the cookie of a login that was not recorded', () => {
    const { requests, text } = drafted(entry('GET /inbox', { headers: { Cookie: `_ga=1; sessionid=${TOKEN}` } }))
    expect(requests.get_inbox.headers).toEqual({ Cookie: '${env.COOKIE}' })
    expect(text).toContain('TODO This request used a session that began before the recording')
  })

  it('arrives as it was, also if it looks like a placeholder', async () => {
    const upload = entry('POST /b')
    const part = (head, value) => `--x\r\nContent-Disposition: form-data; ${head}\r\n\r\n${value}\r\n`
    upload.request.postData = {
      mimeType: 'multipart/form-data; boundary=x',
      text: `${part('name="text"', '${a}\r\n茶')}${part('name="file"; filename=""', '')}--x--\r\n`,
    }
    const json = { text: '${env.HOME} "a"', list: [1.5, null, 'true'] }
    const { requests } = drafted(
      entry('POST /a?q=%24%7Bx%7D+y&all', { json }),
      upload,
      entry('POST /c', {
        form: [
          ['tag', '${a}'],
          ['tag', '007'],
        ],
      }),
    )
    const service = await serviceOf()
    const send = usersOf(workloadOf(`requests: ${JSON.stringify(requests)}`.replaceAll('"api"', '"web"')), [service])
    for (const name of Object.keys(requests)) await send(name)
    const [a, b, c] = service.calls
    expect([a.url, JSON.parse(a.body)]).toEqual(['/a?q=%24%7Bx%7D%20y&all', json])
    expect([...(await new Response(b.body, { headers: b.headers }).formData())]).toEqual([['text', '${a}\r\n茶']])
    expect(c.body).toBe('tag=%24%7Ba%7D&tag=007')
  })
})

describe('a recorded application with forms and sessions', () => {
  /** It rotates session and token at the login, and forgets its sessions when it restarts. */
  function application() {
    const [sessions, users, notes] = [new Map(), new Map(), []]
    const begin = (user) => {
      const session = { id: crypto.randomUUID(), csrf: crypto.randomUUID(), user }
      sessions.set(session.id, session)
      return session
    }
    const reply = ({ method, url, headers, body }) => {
      const session = sessions.get(/sid=([\w-]+)/.exec(headers.cookie ?? '')?.[1]) ?? begin(null)
      const form = Object.fromEntries(new URLSearchParams(body))
      const sets = ({ id }) => (headers.cookie?.includes(id) ? {} : { 'Set-Cookie': `sid=${id}; HttpOnly` })
      const page = (html = '') => [
        200,
        `<input name=_csrf value=${session.csrf}>${html}`,
        { ...sets(session), 'Content-Type': 'text/html' },
      ]
      const goTo = (Location, next = session) => [302, '', { ...sets(next), Location }]
      if (method === 'POST' && form._csrf !== session.csrf) return [403]
      if (method === 'GET' && ['/login', '/signup'].includes(url)) return page()
      if (url === '/signup')
        return users.has(form.username) ? page() : (users.set(form.username, form.password), goTo('/login'))
      if (url === '/login') {
        if (users.get(form.username) !== form.password) return goTo('/login?error')
        sessions.delete(session.id)
        return goTo('/notes', begin(form.username))
      }
      if (!session.user) return goTo('/login')
      if (url === '/notes' && method === 'GET') return page(notes.map((_, id) => `<a href="/notes/${id}">`).join(''))
      if (url === '/notes') return notes.includes(form.title) ? page() : (notes.push(form.title), goTo('/notes'))
      return url.split('/')[2] in notes ? page() : [404]
    }
    return { reply, restart: () => sessions.clear() }
  }

  function recording() {
    const { reply } = application()
    const exchanges = []
    let [cookie, csrf] = ['', '']
    const visit = (path, fields) => {
      const [method, body] = fields ? ['POST', String(new URLSearchParams({ _csrf: csrf, ...fields }))] : ['GET', null]
      const headers = { ...(cookie && { cookie }), ...(fields && { 'content-type': FORM }) }
      const [status, text, sets] = reply({ method, url: path, headers, body: body ?? '' })
      const answer = { status, body: text, headers: Object.entries(sets) }
      exchanges.push({ method, url: `http://localhost${path}`, headers: Object.entries(headers), body, answer })
      cookie = sets['Set-Cookie']?.split(';')[0] ?? cookie
      csrf = /value=([\w-]+)/.exec(text)?.[1] ?? csrf
      if (status === 302) visit(sets.Location)
    }
    visit('/notes')
    visit('/signup')
    visit('/signup', { username: 'ann', password: 'hunter22' })
    visit('/login', { username: 'ann', password: 'mistyped' })
    visit('/login', { username: 'ann', password: 'hunter22' })
    visit('/notes', { title: 'Milk' })
    visit('/notes/0')
    return exchanges
  }

  const START = 'system: 1\nname: T\n# mine\nservices: { web: { run: a } }\nrequests:\n  health: GET /health\n'

  async function replay(text) {
    const { requests } = parse(text)
    delete requests.health
    const fresh = application()
    const send = usersOf(workloadOf(`requests: ${JSON.stringify(requests)}`), [await serviceOf(fresh.reply)])
    const errors = async () => {
      const results = []
      for (let round = 0; round < 10; round++)
        for (const [name, { setup }] of Object.entries(requests)) if (!setup) results.push(await send(name))
      return results.flatMap(({ error }) => error ?? [])
    }
    return { errors, ...fresh }
  }

  it('is replayed on a fresh one without a secret', async () => {
    const { text } = withDrafted(START, requestsOfExchanges(recording()), () => null)
    expect(text).toContain('# mine')
    expect(text).not.toMatch(/hunter|mistyped|env\.|TODO|[\da-f]{8}-/)
    expect(await (await replay(text)).errors()).toEqual([])
  })

  it('fails at a redirect to the login, and then logs in again', async () => {
    const { errors, restart } = await replay(withDrafted(START, requestsOfExchanges(recording()), () => null).text)
    await errors()
    restart()
    expect(await errors()).toContain('302 redirect to /login')
    expect(await errors()).toEqual([])
  })

  it('adds nothing when it is recorded again', () => {
    const add = (text) => withDrafted(text, requestsOfExchanges(recording()), () => null)
    const first = add(START)
    const { text, names, leftOut } = add(first.text)
    expect([text, names]).toEqual([first.text, []])
    expect(String(leftOut.at(-1))).toMatch(/already has: .*post_notes/)
  })

  it('gives new requests the values of those that an earlier recording has left', async () => {
    const first = withDrafted(START, requestsOfExchanges(recording()), () => null).text
    const without = first.replace(/^ {2}get_note:.*\n/m, '')
    const { text, names } = withDrafted(without, requestsOfExchanges(recording()), () => null)
    expect(names).toEqual(['get_note'])
    expect(await (await replay(text)).errors()).toEqual([])
  })

  it('keeps its values apart from those of an earlier recording, which lacks some', async () => {
    const add = (text, exchanges) => withDrafted(text, requestsOfExchanges(exchanges), () => null).text
    const text = add(add(START, recording().slice(0, -3)), recording())
    const kept = Object.values(parse(text).requests).flatMap(({ keep }) => Object.keys(keep ?? {}))
    expect(new Set(kept).size).toBe(kept.length)
    expect(await (await replay(text)).errors()).toEqual([])
  })

  it('replaces the sample request of a description with CRLF, and keeps its line ends', () => {
    const start = START.replace('  health: GET /health', '  # TODO Add more.\n  home: GET /').replaceAll('\n', '\r\n')
    const { text } = withDrafted(start, requestsOfExchanges(recording()), () => null)
    expect(text).not.toMatch(/ home:|TODO|(?<!\r)\n/)
  })
})
