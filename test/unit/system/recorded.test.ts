import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { draftDescription } from '@shared/system/draft/draft'
import { withDrafted } from '@shared/system/draft/more-requests'
import { requestsOfExchanges } from '@shared/system/draft/recorded/requests'
import { parseDescription } from '@shared/system/parse'
import { shippedParts } from '../../../src-main/engine/plans'
import { serviceOf, usersOf, workloadOf } from '../workload/named-setup'

const TOKEN = 'f3a9c1d27be04a6f9d10aa51'
const UUID = '0b9f6c1e-52a4-4d1b-8c3e-7a6d5e4f3b21'
const FORM = 'application/x-www-form-urlencoded'

const pairs = (headers) =>
  Object.entries(headers).flatMap(([name, all]) => [all].flat().map((value) => ({ name, value })))

/** An entry of a HAR file. An object is sent as JSON, and a text that begins with `<` as HTML. */
function entry(line, { json, form, headers = {}, status = 200, answer = '', sets = {} } = {}) {
  const [method, path] = line.split(' ')
  const isJson = typeof answer === 'object'
  return {
    request: {
      method,
      url: path.startsWith('/') ? `http://localhost:8000${path}` : path,
      headers: pairs(headers),
      ...(json && { postData: { mimeType: 'application/json', text: JSON.stringify(json) } }),
      ...(form && { postData: { mimeType: FORM, text: String(new URLSearchParams(form)) } }),
    },
    response: {
      status,
      headers: pairs(sets),
      content: {
        mimeType: isJson ? 'application/json' : answer.startsWith('<') ? 'text/html' : 'text/plain',
        text: isJson ? JSON.stringify(answer) : answer,
      },
    },
  }
}

const draftOf = (text) => draftDescription('T', [{ name: 'a.har', text, folder: '.', read: () => null }], shippedParts)

function drafted(...entries) {
  const draft = draftOf(JSON.stringify({ log: { entries } }))
  const { problems } = parseDescription(draft.text)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  return { ...draft, leftOut: draft.leftOut.map(String), requests: parse(draft.text).requests }
}

const redirect = (to, sets = {}) => ({ status: 302, sets: { Location: to, ...sets } })

describe('a HAR file', () => {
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

const posted = (line, mimeType, text) => {
  const one = entry(line)
  return { ...one, request: { ...one.request, postData: { mimeType, text } } }
}

describe('a secret inside a text', () => {
  const PASSWORD = '${env.PASSWORD}'

  it.each([
    ['<a><Password>Tr0ub@dor!X</Password>b</a>', `<a><Password>${PASSWORD}</Password>b</a>`],
    ['<w:Password Type="t">a b</w:Password>', `<w:Password Type="t">${PASSWORD}</w:Password>`],
    ['<password><![CDATA[a<b]]></password>', `<password><![CDATA[${PASSWORD}]]></password>`],
    ['<login user="a" password="b @c"/>', `<login user="a" password="${PASSWORD}"/>`],
    ['password=my long phrase\nuser=a', `password=${PASSWORD}\nuser=a`],
    ['password=b!c&user=a', `password=${PASSWORD}&user=a`],
    ['to postgres://u:hush@db/x', 'to postgres://u:${env.URL_PASSWORD}@db/x'],
  ])('is replaced as a whole: %s', (body, written) =>
    expect(drafted(posted('POST /rpc', 'text/plain', body)).requests.post_rpc.body).toBe(written),
  )

  it('is found in a value of JSON, a form or a query', () => {
    const { requests } = drafted(
      entry('POST /graphql', { json: { query: 'mutation { enter(password:"hush") { id } }' } }),
      entry('POST /sources', { json: { url: 'postgres://u:hush@db/x' } }),
      entry('POST /forms', { form: { payload: '{"password":"hush"}' } }),
      entry('GET /back?next=%2Fx%3Faccess_token%3Dhush'),
    )
    expect(requests.enter.json.query).toBe(`mutation { enter(password:"${PASSWORD}") { id } }`)
    expect(requests.post_sources.json.url).toBe('postgres://u:${env.URL_PASSWORD}@db/x')
    expect(requests.post_forms.form.payload).toBe(`{"password":"${PASSWORD}"}`)
    expect(requests.get_back.http).toBe('GET /back?next=%2Fx%3Faccess_token%3D${env.ACCESS_TOKEN}')
  })

  it('may be a random value that no answer has', () => {
    const { text, doubts } = drafted(entry(`GET /maps?key=${TOKEN}`), entry(`GET /verify?code=${UUID}`))
    expect(text).toMatch(/TODO The value of key looks random[^]*TODO The value of code looks random/)
    expect(doubts).toBe(2)
  })

  it('is not a date, a slug, a hint or a boarding pass', () => {
    const json = { password_hint: 'my cat', boarding_pass: 'ABCDE', tag: 'summer-sale-of-2024' }
    const { requests, doubts } = drafted(
      entry('GET /r/2024-01-05'),
      entry('GET /r/2024-01-06'),
      entry('POST /trips', { json }),
    )
    expect([Object.keys(requests), requests.post_trips.json, doubts]).toEqual([['get_r', 'post_trips'], json, 0])
  })
})

describe('what a recorded request does', () => {
  const sets = (value) => ({ 'Set-Cookie': `sid=${value}` })

  it('is a login at /login/password', () => {
    const { requests } = drafted(
      entry('POST /login/password', { form: { username: 'a', password: 'hunter22' }, ...redirect('/', sets(TOKEN)) }),
      entry('GET /', { headers: { Cookie: `sid=${TOKEN}` } }),
    )
    expect(requests.post_password.setup).toBe(true)
    expect(requests.get_home.headers).toEqual({ Cookie: '${session}' })
  })

  it.each(['/authors', '/catalogindex', '/tokens'])('is no login at %s, whose answer renews the cookie', (path) => {
    const { requests } = drafted(
      entry('POST /login', { json: { user: 'a', password: 'hunter22' }, sets: sets(TOKEN) }),
      entry(`POST ${path}`, { headers: { Cookie: `sid=${TOKEN}` }, json: { a: 1 }, sets: sets(UUID) }),
      entry('GET /', { headers: { Cookie: `sid=${UUID}` } }),
    )
    expect(Object.keys(requests).filter((name) => requests[name].setup)).toEqual(['post_login'])
  })

  it('is told by its action, if several share a path', () => {
    const { requests } = drafted(
      ...['list', 'create', 'create'].map((action) => entry('POST /api', { json: { action } })),
      ...['cart', 'orders', 2, 3].map((page) => entry(`GET /shop?page=${page}`)),
      entry('POST /search', { json: { query: 'a {b} c' } }),
    )
    expect(Object.keys(requests).join(' ')).toBe(
      'post_api_list post_api_create get_shop_cart get_shop_orders get_shop post_search',
    )
  })

  it('is a deletion by a field of a multipart form', () => {
    const body = '--B\r\nContent-Disposition: form-data; name="_method"\r\n\r\nDELETE\r\n--B--\r\n'
    expect(drafted(posted('POST /notes', 'multipart/form-data; boundary=B', body)).requests.delete_notes.weight).toBe(0)
  })

  it('refunds only what was paid', async () => {
    const { requests } = drafted(
      entry('POST /orders', { status: 201, answer: { id: 1 } }),
      ...['POST /orders/1/pay', 'GET /orders/1', 'POST /orders/1/refund'].map((line) => entry(line)),
    )
    const states = []
    const service = await serviceOf(({ url }) => {
      const [, , id, verb] = url.split('/')
      if (id === undefined) return [201, { id: states.push('') - 1 }]
      if (verb === undefined) return [200]
      return states[id] === { pay: '', refund: 'pay' }[verb] ? ((states[id] = verb), [200]) : [409]
    })
    const send = usersOf(workloadOf(`requests: ${JSON.stringify(requests)}`.replaceAll('"api"', '"web"')), [service])
    for (let round = 0; round < 10; round++)
      for (const name of Object.keys(requests)) expect((await send(name)).error).toBeUndefined()
    expect(states).toContain('refund')
  })
})

describe('the requests that count', () => {
  it('are those of the site that has answered, also for a path like that of a script', () => {
    const { requests, leftOut } = drafted(
      entry('GET https://shop.example.com/api/packages/chart.js', { answer: { id: 3 } }),
      entry('GET http://127.0.0.1:19999/ping', { status: 0 }),
    )
    expect(Object.values(requests)).toMatchObject([{ http: 'GET /api/packages/chart.js' }])
    expect(leftOut).toEqual(['Left out the requests to other hosts: 127.0.0.1:19999.'])
  })

  it('go to all services of a recording, and have their bodies', () => {
    const answer = { status: 200, headers: [], body: null }
    const sent = (url, ...headers) => ({ method: 'POST', url, headers, body: null, answer })
    const { requests, leftOut } = requestsOfExchanges([
      sent('http://127.0.0.1:8000/a'),
      sent('https://api.example.com/b'),
      sent('http://127.0.0.1:8000/c', ['Content-Length', '5']),
      sent('http://127.0.0.1:8000/d', ['Transfer-Encoding', 'chunked']),
    ])
    expect(requests.map(({ path }) => path)).toEqual(['/a', '/b'])
    expect(leftOut.map(String)).toEqual([expect.stringContaining('not recorded: POST /c and POST /d')])
  })
})

describe('a destructive request', () => {
  const weightOf = (command) => {
    const { text } = draftOf(`curl ${command}`)
    expect(parseDescription(text).description).not.toBeNull()
    return Object.values(parse(text).requests)[0].weight
  }

  it.each([
    '-X DELETE localhost/orders/1',
    'localhost/notes/1/delete/',
    '-X POST localhost/users/sign_out',
    'localhost/index.php?action=logout',
    '-d _method=delete localhost/notes/1',
    '-d old_password=a -d new_password=b localhost/settings',
    '-d a=1 localhost/account/change-password',
    `--json '{"query": "mutation { deleteNote(id: 1) }"}' localhost/graphql`,
    `--json '{"query": "mutation { add(a: {b: 1}) { id } r: deleteNote(id: 1) }"}' localhost/graphql`,
    `--json '[{"jsonrpc": "2.0", "method": "note.delete"}]' localhost/rpc`,
    '-X POST -H "X-HTTP-Method-Override: DELETE" localhost/notes/1',
    '-d a=1 localhost/cart/clear',
    '-d password=a localhost/auth/password',
    '-d password=a localhost/login/change-password',
  ])('gets the weight 0: %s', (command) => expect(weightOf(command)).toBe(0))

  it.each([
    'localhost/blog/how-to-delete-a-branch',
    'localhost/search?q=delete',
    '-d password=a localhost/login',
    '-d password=a localhost/login/password',
    `--json '{"query": "{ resetAt }"}' localhost/graphql`,
  ])('is not %s', (command) => expect(weightOf(command)).toBeUndefined())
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
