import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { shippedParts } from '../../../src-main/applications/loading/read-system'
import { draftDescription } from '../../../src-shared/drafts/draft'
import { parseDescription } from '../../../src-shared/descriptions/parse'

const source = (text, files = {}, folder = '.') => ({
  name: 'input',
  text,
  folder,
  read: (path) => files[path] ?? null,
})

function drafted(...sources) {
  const draft = draftDescription('Test', sources, shippedParts)
  return { ...draft, ...parse(draft.text) }
}

const errorsIn = ({ text }) =>
  parseDescription(text)
    .problems.filter(({ severity }) => severity === 'error')
    .map(({ path }) => path)

const COMPOSE = `
x-common: &common
  LOG: \${LOG_LEVEL:-info}
services:
  web-app:
    build: ./web
    ports: ["127.0.0.1:8080:3000"]
    depends_on: { db: { condition: service_healthy }, cache: {}, mail: {} }
    healthcheck: { test: [CMD, curl, -f, "http://localhost:3000/healthz"] }
    environment:
      <<: *common
      DATABASE_URL: postgres://app:hunter2@db/orders?sslmode=disable
      REDIS_HOST: cache
      BILLING: billing:9000
      MODE: billing
      STRIPE_API_KEY: sk_live_1
      VERSION: 1.10
  billing: { build: ., command: [python, -m, billing, --bind, "0.0.0.0:9000"], deploy: { replicas: 2 } }
  db: { image: "postgres:16-alpine", environment: [POSTGRES_USER=app, POSTGRES_PASSWORD=hunter2, POSTGRES_DB=orders] }
  cache: { image: docker.io/library/redis }
  mail: { image: mailpit, ports: [1025:1025] }
`
const DOCKERFILE = { 'web/Dockerfile': 'FROM node AS build\nCMD ["no"]\nFROM node\nCMD ["node", \\\n  "server.js"]\n' }

describe('a draft from a compose file', () => {
  const draft = drafted(source(COMPOSE, DOCKERFILE))

  it('has the commands, parts and links', () => {
    expect(draft.services).toEqual({
      web_app: {
        run: 'node server.js',
        cwd: 'web',
        ready: 'GET /healthz',
        env: {
          LOG: 'info',
          DATABASE_URL: 'postgres://app:${db.password}@${db}/orders?sslmode=disable',
          REDIS_HOST: '${cache.host}',
          REDIS_PORT: '${cache.port}',
          BILLING: '${billing}',
          MODE: 'billing',
          STRIPE_API_KEY: '${env.STRIPE_API_KEY}',
          VERSION: '1.10',
        },
      },
      billing: { run: 'python -m billing --bind 127.0.0.1:${port}', replicas: 2 },
      db: { use: 'postgresql', user: 'app', database: 'orders' },
      cache: { use: 'valkey' },
      mail: { at: '127.0.0.1:1025' },
    })
  })

  it('copies no secret, and names the variables that replace them', () => {
    expect(draft.text).not.toMatch(/hunter2|sk_live/)
    expect(draft.variables).toEqual(['STRIPE_API_KEY'])
  })

  it('marks what it could not know', () => {
    for (const words of [
      'REDIS_PORT is a guess',
      'It depends on mail',
      'always listens on 3000',
      'requests of your users',
    ])
      expect(draft.text).toMatch(new RegExp(`# TODO .*${words}`))
    expect(draft.text.match(/# TODO/g)).toHaveLength(draft.doubts)
  })

  it('leaves an unknown command and an unknown address as errors at their lines', () => {
    const unknown = drafted(
      source('services:\n  web: { build: ., environment: [A=queue:80] }\n  queue: { image: own }'),
    )
    expect(errorsIn(unknown)).toEqual(['services.web.run', 'services.queue.at'])
  })

  it('is the same with Windows line ends', () => {
    const crlf = (text) => text.replaceAll('\n', '\r\n')
    expect(drafted(source(crlf(COMPOSE), { 'web/Dockerfile': crlf(DOCKERFILE['web/Dockerfile']) })).text).toBe(
      draft.text,
    )
  })
})

describe('a draft from a Procfile', () => {
  it('gives the example shop its call graph', () => {
    const { text } = drafted(source(readFileSync('resources/systems/shop/Procfile', 'utf8')))
    const { description, problems } = parseDescription(text)
    expect(problems).toEqual([])
    expect(description.services.flatMap(({ name, calls }) => calls.map(({ to }) => `${name}->${to}`))).toEqual([
      'gateway->orders',
      'gateway->stock',
      'orders->stock',
      'orders->payments',
      'stock->cache',
    ])
  })

  it('reads .env, and replaces servers that no process starts', () => {
    const env =
      'export REDIS_URL="redis://localhost" # cache\nPORT=5000\nSEARCH=http://127.0.0.1:9200/a\nSECRET_KEY=abc'
    const draft = drafted(source('release: ./migrate\nweb: gunicorn app:app -b 0.0.0.0:$PORT', { '.env': env }, 'app'))
    const { release, ...others } = draft.services
    expect(release).toMatchObject({ run: './migrate', once: true, env: { REDIS_URL: 'redis://${cache}' } })
    expect(others).toEqual({
      web: {
        run: 'gunicorn app:app -b 127.0.0.1:${port}',
        cwd: 'app',
        env: { REDIS_URL: 'redis://${cache}', SEARCH: 'http://${search}/a', SECRET_KEY: '${env.SECRET_KEY}' },
      },
      cache: { use: 'valkey' },
      search: { at: '127.0.0.1:9200' },
    })
  })

  it('finds the port of a script from the address that another process has', () => {
    const { services } = drafted(source('web: DB=postgres://u@127.0.0.1:5544/x node a.js\ndb: sh db.sh data 5544'))
    expect(services).toEqual({
      web: { run: 'node a.js', env: { DB: 'postgres://u@${db}/x' } },
      db: { run: 'sh db.sh data ${port}' },
    })
  })

  it('knows the ports that foreman gives, and passes .env to the commands', () => {
    const env = 'STOCK=http://localhost:5100\nTAX=http://localhost:5200\nWORKERS=4'
    const procfile = 'web: serve -w ${WORKERS:-2}\nstock: node stock.js\ntax: node tax.js'
    const draft = drafted(source(procfile, { '.env': env }))
    expect(Object.keys(draft.services)).toEqual(['web', 'stock', 'tax'])
    expect(draft.services.web).toMatchObject({
      run: 'serve -w 4',
      env: { STOCK: 'http://${stock}', TAX: 'http://${tax}' },
    })
    expect(draft.requests.home.to).toBe('web')
    expect(errorsIn(draft)).toEqual([])
  })

  it.each([
    ['node api.js', 'API_URL=http://localhost:5001'],
    ['node api.js', 'BACKEND=http://localhost:5001/v1'],
    ['node api.js', 'APP_URL=http://localhost:3000\nBACKEND=http://localhost:5001'],
    ['node api.js', 'API_HOST=localhost\nAPI_PORT=5001'],
    ['serve --port $OTHER_PORT', 'OTHER_PORT=5001\nOTHER=http://localhost:5001'],
  ])('links an address in .env to the process `%s`, and adds no service: %s', (command, env) => {
    const draft = drafted(source(`web: node web.js\napi: ${command}\nworker: node jobs.js`, { '.env': env }))
    expect(Object.keys(draft.services)).toEqual(['web', 'api', 'worker'])
    expect(JSON.stringify(draft.services.web.env)).toContain('${api')
    expect(draft.services.api.port).toBeUndefined()
    expect(draft.text.includes('which is a guess')).toBe(!command.includes('--port'))
    expect(errorsIn(draft)).toEqual([])
  })

  it.each([
    ['ELASTICSEARCH_URL=http://localhost:9200', 'elasticsearch'],
    ['API_SMTP=smtp://localhost:1025', 'api_smtp'],
    ['API_DB_HOST=localhost\nAPI_DB_PORT=5433', 'api_db'],
    ['STRIPE_API_URL=http://localhost:12111\nAPI_URL=http://localhost:5001', 'stripe_api'],
  ])('takes no other server for a process, and names it after its variable: %s', (env, name) => {
    const draft = drafted(source('web: node web.js\napi: node api.js', { '.env': env }))
    expect(Object.keys(draft.services)).toEqual(['web', 'api', name])
    expect(errorsIn(draft)).toEqual([])
  })

  it.each(['ENV_URL', 'RUN_URL', 'URL', '_3D_URL', 'HOST_URL', 'WEB_HOST', `${'A'.repeat(70)}_URL`])(
    'gives the server of %s a valid name',
    (name) =>
      expect(errorsIn(drafted(source('web: node web.js', { '.env': `${name}=http://localhost:9200` })))).toEqual([]),
  )

  it('finds a process whose name is the plural of that in the variable', () => {
    const env = { '.env': 'PAYMENT_SERVICE_URL=http://localhost:5001' }
    const { services } = drafted(source('web: node web.js\npayments: node a.js\ntax: node b.js', env))
    expect(services.web.env).toEqual({ PAYMENT_SERVICE_URL: 'http://${payments}' })
  })

  it('asks which process an address means, if it could be one of several', () => {
    const procfile = 'web: node web.js\nstock: node a.js\ntax: node b.js'
    const { text } = drafted(source(procfile, { '.env': 'BACKEND=http://localhost:5001' }))
    expect(text).toContain('No file says what listens at 127.0.0.1:5001. If it is one of your processes (stock, tax)')
  })

  it('takes no port of .env for that of the process which is given it', () => {
    const env = 'BROKER=redis://localhost:6379/0\nBROKER_PORT=6379'
    const { services } = drafted(
      source('web: serve\njobs: work -b $BROKER --broker-port $BROKER_PORT', { '.env': env }),
    )
    expect(services.web.env.BROKER).toBe('redis://${cache}/0')
  })

  it('gives a line with operators to a shell', () => {
    expect(drafted(source('web: make && ./server -p $PORT')).services.web.run).toBe(
      "sh -c 'make && ./server -p ${port}'",
    )
  })
})

describe('secrets', () => {
  const draftWith = (line) =>
    drafted(
      source(`services:\n  web: { build: ., env_file: web.env, command: node web.js }`, {
        'web.env': `ACCOUNT=shop\n${line}`,
      }),
    )

  it.each([
    ['MAIL_KEY=hush', '${env.MAIL_KEY}'],
    ['MAIL_PWD=hush$hush', '${env.MAIL_PWD}'],
    ['TLS_PRIVATE_KEY="hush\nhush=="', '${env.TLS_PRIVATE_KEY}'],
    ['DSN=https://hush@errors.example/1', 'https://${env.DSN_PASSWORD}@errors.example/1'],
    ['DB=Host=a;Password=hush hush;User Id=b', 'Host=a;Password=${env.DB_PASSWORD};User Id=b'],
    ['DB=jdbc:h2:mem:a?user=b&password=hush', 'jdbc:h2:mem:a?user=b&password=${env.DB_PASSWORD}'],
    ['DB=shop:hush@hush@tcp(a:3306)/b', 'shop:${env.DB_PASSWORD}@tcp(a:3306)/b'],
    ["DB=host=a password='hush hush' user=b", "host=a password='${env.DB_PASSWORD}' user=b"],
    ['DB=postgres://${ACCOUNT}:hush@hush@a.example/b', 'postgres://shop:${env.A_EXAMPLE_PASSWORD}@a.example/b'],
    ['DB=postgres://${WHO}:hush@${WHERE}/b', 'postgres://${env.WHO}:${env.DB_PASSWORD}@${env.WHERE}/b'],
    ['DB=postgres://u:pa$hush@a.example/b', 'postgres://u:${env.A_EXAMPLE_PASSWORD}@a.example/b'],
    ['DB=postgres://u:ab/hush@a.example/b', 'postgres://u:${env.DB_PASSWORD}@a.example/b'],
    ['DB=postgres://u:hush#1@a.example/b', 'postgres://u:${env.A_EXAMPLE_PASSWORD}@a.example/b'],
    ['MAIL=smtp://me@a.example:hush@b:25?from=me@c', 'smtp://me@a.example:${env.B_PASSWORD}@b:25?from=me@c'],
    ['DB=a:6380,ssl=True,password=hush,x=1', 'a:6380,ssl=True,password=${env.DB_PASSWORD},x=1'],
    ['HEADERS=Authorization=Bearer hush', 'Authorization=Bearer ${env.HEADERS_AUTHORIZATION}'],
    ['LOGIN={"user": "a", "private_key": "hush"}', '{"user": "a", "private_key": "${env.LOGIN_PRIVATE_KEY}"}'],
    ['DB_PASSWORD_PROD=hush', '${env.DB_PASSWORD_PROD}'],
    ['API_KEY=${API_KEY:-}', '${env.API_KEY}'],
    ['SECRET_FILE=a.json', 'a.json'],
    ['SITE=https://a.example:8443/b?to=me@c', 'https://a.example:8443/b?to=me@c'],
    ['BYPASS=true', 'true'],
    ['USE_SECRETS=false', 'false'],
    ['CACHE_KEY=v2', 'v2'],
    ['OPTIONS=a=1;b=2 --c d', 'a=1;b=2 --c d'],
  ])('%j becomes %s', (line, value) => {
    const { text, services } = draftWith(line)
    expect(services.web.env[line.split('=')[0]]).toBe(value)
    expect(text).not.toMatch(/hush/i)
  })

  it.each([
    [
      'a --db-password hush --dsn="user=a pwd=hush"',
      'a --db-password ${env.DB_PASSWORD} --dsn="user=a pwd=${env.PASSWORD}"',
    ],
    ['cd x && TOKEN=hush a --token "hush b" c', `sh -c 'cd x && TOKEN=\${env.TOKEN} a --token "\${env.TOKEN}" c'`],
    ['a --no-password b.js', 'a --no-password b.js'],
  ])('the command %s becomes %s', (command, run) =>
    expect(drafted(source(`web: ${command}`)).services.web.run).toBe(run),
  )
})

describe('requests from curl commands', () => {
  const requestOf = (command) => {
    const draft = drafted(source(command))
    expect(errorsIn(draft)).toEqual([])
    const { to: _, ...request } = Object.values(draft.requests)[0]
    return request
  }

  it('names a request of GraphQL or JSON-RPC by its operation', () => {
    const commands = [`{"query":"{ gene { id } }"}`, `{"jsonrpc":"2.0","method":"pay","id":1}`]
    const { requests } = drafted(source(commands.map((json) => `curl localhost/api --json '${json}'`).join('\n')))
    expect(Object.keys(requests)).toEqual(['gene', 'pay'])
  })

  it.each([
    ['$ curl -s localhost:8080 | jq .', { http: 'GET /' }],
    ['curl -sSXPUT http://localhost/a -o out -m 3', { http: 'PUT /a', weight: 0 }],
    ['curl -I localhost/a#top', { http: 'HEAD /a' }],
    [
      'curl -G localhost/s --data-urlencode "q=green tea" -d api_key=k',
      { http: 'GET /s?q=green%20tea&api_key=${env.API_KEY}' },
    ],
    [
      'curl localhost/login -d user=ann -d password=x',
      { http: 'POST /login', form: { user: 'ann', password: '${env.PASSWORD}' } },
    ],
    [
      `curl localhost/o \\\r\n --json '{"n": 1, "s": "1",\n "t": "a: b", "token": "x"}'`,
      { http: 'POST /o', json: { n: 1, s: '1', t: 'a: b', token: '${env.TOKEN}' } },
    ],
    [
      `curl 'http://localhost/o' -H 'sec-ch-ua: x' -H 'authorization: Bearer abc' -H 'content-type: text/plain' -b 'id=1' --data-raw $'it\\'s'`,
      {
        http: 'POST /o',
        headers: { authorization: 'Bearer ${env.TOKEN}', Cookie: '${env.COOKIE}', 'content-type': 'text/plain' },
        body: "it's",
      },
    ],
    [
      'curl -H "X-Team: $TEAM" -u ann:x localhost',
      { http: 'GET /', headers: { 'X-Team': '${env.TEAM}' }, basicAuth: 'ann:${env.PASSWORD}' },
    ],
    [
      `curl localhost/g --json '{"query":"a(id:$ID)"}' -H "X-Price: \\$PRICE $UNIT"`,
      { http: 'POST /g', headers: { 'X-Price': '$PRICE ${env.UNIT}' }, json: { query: 'a(id:$ID)' } },
    ],
    [String.raw`curl 'localhost/i?filter\[a\]=1'`, { http: 'GET /i?filter[a]=1' }],
    ['curl localhost/r --range 0-99', { http: 'GET /r', headers: { Range: 'bytes=0-99' } }],
    ['curl --from-the-future 7 localhost/r --other x.y', { http: 'GET /r' }],
    ['curl localhost/s --url-query "q=a=b $WORD"', { http: 'GET /s?q=a%3Db%20${env.WORD}' }],
    ["curl -X PUT^\n 'localhost/a' ^\n -d 'a=1';", { http: 'PUT /a', form: { a: '1' }, weight: 0 }],
    ['curl "localhost/a"|jq .', { http: 'GET /a' }],
    ['curl localhost/a -d "q=a^&b=$ID"', { http: 'POST /a', form: { q: 'a^', b: '${env.ID}' } }],
    [
      'curl.exe localhost/a `\n --json "{`"password`":`"x`"}"',
      { http: 'POST /a', json: { password: '${env.PASSWORD}' } },
    ],
    ['curl localhost/a -d "a=1&a=2&password=x"', expect.objectContaining({ body: 'a=1&a=2&password=${env.PASSWORD}' })],
    ['curl localhost/s --url-query +a=b%20c', { http: 'GET /s?a=b%20c' }],
    ['curl -u sk_1: localhost', { http: 'GET /', basicAuth: '${env.API_KEY}:' }],
    [String.raw`curl localhost --json "{\"q\":\"^[a-z]\"}"`, { http: 'POST /', json: { q: '^[a-z]' } }],
    ['curl -T notes.txt localhost/up', { http: 'PUT /up', weight: 0 }],
    [`curl localhost/a -H 'X-Form: ^"a^"' -d '#1'`, expect.objectContaining({ body: '#1' })],
    [
      `curl http://localhost:8000/o -H 'Origin: http://localhost:8000'`,
      { http: 'GET /o', headers: { Origin: 'http://localhost:8000', Host: 'localhost:8000' } },
    ],
    [
      `curl http://localhost:8000/o -H 'Origin: http://localhost:3000'`,
      { http: 'GET /o', headers: { Origin: 'http://localhost:3000' } },
    ],
  ])('%s', (command, request) => expect(requestOf(command)).toEqual(request))

  describe('as browsers copy them for cmd.exe', () => {
    const withCarets = (text) =>
      text
        .replace(/["\\]/g, '\\$&')
        .replace(/[^\w\s:=/.,?'-]/g, '^$&')
        .replace(/%(?=\w)/g, '%^')
        .replaceAll('\n', '^\n\n')
    const doubled = (text) => text.replace(/["\\]/g, '$&$&').replaceAll('%', '"%"').replaceAll('\n', '"^\n"')
    const json = { path: 'C:\\tea\\', said: `"it's" 5%of $ALL ^ & more`, empty: '', list: [] }
    const [url, body] = ['http://localhost/o?q=a%20b&page=2', JSON.stringify(json, null, 1)]

    it.each([
      ['today', (text) => `^"${withCarets(text)}^"`],
      ['with plain quotes', (text) => `"${withCarets(text)}"`],
      ['with doubled quotes', (text) => `"${doubled(text)}"`],
    ])('%s', (_, quoted) => {
      const words = [quoted(url), `-H ${quoted('Content-Type: application/json')}`, `--data-raw ${quoted(body)} &`]
      const command = `curl.exe ${words.join(' ^\n  ')}`.replaceAll('\n', '\r\n')
      expect(requestOf(command)).toEqual({ http: 'POST /o?q=a%20b&page=2', json })
    })
  })

  it.each([' http://localhost/b', '; curl -X DELETE localhost/b', '&& curl localhost/b', ' --next localhost/b -XPUT'])(
    'says that it leaves out the request in %j',
    (second) =>
      expect(drafted(source(`curl localhost/a${second}`)).text).toMatch(
        /TODO .*several requests.*\n.*\n.*\n.*GET \/a\n/,
      ),
  )

  it('drops the line ends of a file after -d, as curl does', () => {
    const { requests } = drafted(source('curl localhost/w -d @body', { body: 'a=1\nb=2\n' }))
    expect(requests.post_w.form).toEqual({ a: '1b=2' })
  })

  it('takes a URL and an e-mail address in one text for no password, and hides a bypass header', () => {
    const body = '{"site":"https://a.example","api":"http://b.example:8080","email":"a@b.example"}'
    const headers = "-H 'Content-Type: text/plain' -H 'x-protection-bypass: s3cr3tvalue'"
    const { requests, text } = drafted(source(`curl localhost:3000/users ${headers} -d '${body}'`))
    expect(requests.post_users.body).toBe(body)
    expect(text).not.toContain('s3cr3tvalue')
  })

  it('keeps the digits of a long number', () => {
    expect(drafted(source(`curl localhost --json '{"id":12345678901234567891}'`)).text).toContain(
      '12345678901234567891',
    )
  })

  it('sends them to the service that has their port, under names that differ', () => {
    const curl = source('# ours\ncurl localhost:8080/orders/7\n\ncurl localhost:8080/orders\n')
    expect(drafted(source(COMPOSE, DOCKERFILE), curl).requests).toEqual({
      get_orders: { to: 'web_app', http: 'GET /orders/7' },
      get_orders_2: { to: 'web_app', http: 'GET /orders' },
    })
  })

  it('describes a service that already runs, and warns if it is on another computer', () => {
    const draft = drafted(source('curl https://staging.example/a\ncurl https://staging.example/b'))
    expect(draft.services).toEqual({ api: { at: 'https://staging.example' } })
    expect(draft.text).toContain('TODO The load goes to staging.example')
  })
})

it.each([
  ['', 'has no services and no requests'],
  ['faultline: 1\ntitle: A plan', 'has no services and no requests'],
  ['services:\n  web: [', 'is not valid YAML'],
  ["curl 'localhost", 'Command 1 in input has a quote that is not closed'],
  [`curl localhost -d '${'"k": 1,\n'.repeat(30_000)}`, 'has a quote that is not closed'],
  ['curl localhost\ncurl -s $URL/a', 'Command 2 in input has no URL'],
  ['web: a\nweb: b', 'web is defined twice'],
])('refuses input %# with its cause', (text, cause) => expect(() => drafted(source(text))).toThrow(cause))

it('an image that calls other services keeps its variables, and gets a fixed port for each link', () => {
  const draft = drafted(
    source(`services:
  db: { image: example/db, ports: ["5433:5432"] }
  mail: { image: example/mail, ports: ["15001:25"], environment: { MODE: quiet } }
  app:
    image: example/app
    ports: ["8000:80"]
    depends_on: [db, mail]
    environment: { DATABASE_URL: "postgres://app@db/app" }
`),
  )
  expect(draft.services.app).toEqual({
    at: '127.0.0.1:8000',
    calls: { db: 15_002, mail: 15_003 },
    env: { DATABASE_URL: 'postgres://app@${db}/app' },
  })
  expect(draft.services.mail).toEqual({ at: '127.0.0.1:15001' })
  expect(draft.requests.home.to).toBe('app')
  expect(errorsIn(draft)).toEqual([])
})
