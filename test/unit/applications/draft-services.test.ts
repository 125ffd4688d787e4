import { draftDescription } from '@shared/drafts/draft'
import { parseDescription } from '@shared/descriptions/parse'
import { parseCommand, shellSyntaxIn } from '@shared/descriptions/texts/command'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { shippedParts } from '../../../src-main/applications/loading/read-system'
import { PROJECTS } from '../../compose-projects'

/** Drafts from files by their paths. @param run the commands of `--run`, as lines of a Procfile */
function drafted(files, from = ['compose.yaml'], run?) {
  const source = (name, text = files[name]) => ({
    name,
    text,
    folder: '.',
    read: (path) => files[path] ?? null,
    list(folder) {
      const inside = Object.keys(files).filter((path) => path.startsWith(`${folder}/`))
      return inside.length > 0 ? inside.map((path) => path.slice(folder.length + 1)) : null
    },
  })
  const sources = from.map((name) => source(name))
  const draft = draftDescription('Test', sources, shippedParts, run && source('--run', run))
  const errors = parseDescription(draft.text, shippedParts).problems.filter(({ severity }) => severity === 'error')
  return { ...draft, ...parse(draft.text), said: draft.leftOut.join('\n'), errors: errors.map(({ path }) => path) }
}

const ofCompose = (services, files = {}, run?) =>
  drafted({ ...files, 'compose.yaml': `services:\n  ${services.trim()}` }, ['compose.yaml'], run)
const ofProcfile = (text, env = '') => drafted({ Procfile: text, '.env': env }, ['Procfile'])

describe('a compose project', () => {
  it('keeps the password of a database for a caller that has it in its own configuration', () => {
    const db = 'db: { image: mysql, ports: ["3306:3306"], environment: { MYSQL_USER: shop, MYSQL_PASSWORD: hunter2 } }'
    const own = ofCompose(db, {}, 'web: ./shop --url=jdbc:mysql://localhost:3306/shop')
    expect(own.services.db.password).toBe('${env.MYSQL_PASSWORD}')
    const given = ofCompose(db, {}, 'web: ./shop --url=mysql://shop:hunter2@localhost:3306/shop')
    expect(given.services.db.password).toBeUndefined()
    expect(own.text + given.text).not.toContain('hunter2')
  })

  it('has its variables resolved as Compose does', () => {
    const { services, errors, text } = drafted(PROJECTS['variables'])
    expect(services.web.run).toBe("node web.js --greeting 'hello db' 'a\\b'")
    expect(services.web.env).toMatchObject({
      FALLBACK: 'fallback',
      KEPT_EMPTY: '',
      NESTED: 'inner/db',
      ALTERNATIVE: '--verbose',
      TEXT: '${$}{HOME} costs 5$',
      REQUIRED: '${env.REGION}',
      URL: 'postgres://shop@${db}/shop',
      QUOTED: 'a b',
      LINES: 'first\nsecond=',
      FROM_FILE: 'db/wins',
      OWN: 'wins',
      RAW: '"$HOST" # stays',
    })
    expect(text).not.toMatch(/hush|ABSENT|NEVER/)
    expect(errors).toEqual([])
  })

  it('gets the override file beside it, and names the services of other profiles', () => {
    const { services, said } = drafted(PROJECTS['overrides'])
    expect(services.web).toMatchObject({ run: 'node dev.js', after: ['jobs'], env: { MODE: 'dev', KEPT: '1' } })
    expect(services.jobs).toEqual({ run: 'node jobs.js', cwd: 'app', once: true, env: { ONLY: 'this' } })
    expect(said).toMatch(/Left out debugger.*COMPOSE_PROFILES=debug/)
  })

  it('merges several files as -f does, and names the override file that it then ignores', () => {
    const files = { ...PROJECTS['overrides'], 'ci.yaml': 'services: { web: { command: node ci.js } }' }
    const { services, said } = drafted(files, ['compose.yaml', 'ci.yaml'])
    expect(services.web).toMatchObject({ run: 'node ci.js', env: { MODE: 'base' } })
    expect(said).toContain('Left out compose.override.yaml')
  })

  it('follows include and extends into other folders', () => {
    const { services } = drafted(PROJECTS['includes'])
    expect(services.db).toMatchObject({ use: 'postgresql', database: 'orders' })
    expect(services.jobs).toEqual({ run: 'work', cwd: 'app', env: { BASE: '1', ROLE: 'web', LEVEL: 'info' } })
  })

  it('names each file, base and key that it has left out', () => {
    const { said } = drafted({
      'compose.yaml': `include: [gone.yaml, "https://me:hush@git.example/a.git"]
services: { web: { build: ., env_file: gone.env, extends: nobody, extra_hosts: [a=b], restart: always } }`,
    })
    for (const words of ['gone.yaml', 'https://git.example/a.git', 'gone.env', 'nobody', 'containers: extra_hosts.'])
      expect(said).toContain(words)
  })

  it('marks the mounts, settings and Dockerfiles that a service goes without', () => {
    const { text, services } = ofCompose(`
  web: { build: ., command: a, volumes: ["./data:/data"], environment: [DATA=/data/db, PREFIX=/] }
  db: { image: postgres, command: -c a=b, volumes: ["./pg:/pg"], environment: [POSTGRES_DB=a, TZ=UTC] }`)
    expect(services.web.env).toEqual({ DATA: '${home}/data/db', PREFIX: '/' })
    for (const words of ['container mounts data', 'Dockerfile could not be read', 'not copied: command, TZ, pg'])
      expect(text).toMatch(new RegExp(`# TODO .*${words}`))
  })

  it('may use an anchor in more than a hundred services', () => {
    const common = `x-env: &env { ${Array.from({ length: 10 }, (_, n) => `V${n}: x`).join(', ')} }
x-app: &app { build: ., command: run, environment: { <<: *env } }`
    const lines = Array.from({ length: 120 }, (_, n) => `  consumer-of-the-topic-with-the-number-${n}: { <<: *app }`)
    const { services, said } = drafted({ 'compose.yaml': `${common}\nservices:\n${lines.join('\n')}` })
    expect(Object.keys(services)).toHaveLength(120)
    expect(said).toContain('120 services')
  })

  const doubling = (first, next) => [first, ...Array.from({ length: 60 }, (_, n) => next(n, n + 1))].join('\n')
  const WEB = 'services: { web: { build: . } }\n'
  it.each([
    [{ 'compose.yaml': WEB + doubling('x-0: &a0 [x]', (a, b) => `x-${b}: &a${b} [*a${a}, *a${a}]`) }, 'expand'],
    [{ 'compose.yaml': WEB + doubling('x-0: &a0 {}', (a, b) => `x-${b}: &a${b} { <<: [*a${a}, *a${a}] }`) }, 'expand'],
    [{ 'compose.yaml': WEB, '.env': doubling('V0=x', (a, b) => `V${b}=$V${a}$V${a}`) }, 'expand'],
    [{ 'compose.yaml': WEB, Dockerfile: doubling('FROM a\nENV V=x', () => 'ENV V=$V$V') }, 'expand'],
    [{ 'compose.yaml': 'include: [compose.yaml]' }, 'has a cycle'],
    [{ 'compose.yaml': 'services: { a: { extends: b }, b: { extends: a } }' }, 'has a cycle'],
    [{ 'compose.yaml': 'services: &a { web: *a }' }, 'no anchor &a'],
    [{ 'compose.yaml': 'services: { web: {}, web: {} }' }, 'the key web twice'],
    [{ 'compose.yaml': 'services: { web: { environment: 5 } }' }, 'Check services.web.environment'],
  ])('is refused with its cause %#', (files, cause) => expect(() => drafted(files)).toThrow(cause))
})

describe('the image of a server', () => {
  it.each([
    ['mysql:8', 'mysql'],
    ['mariadb', 'mysql'],
    ['mongo:7', 'mongodb'],
    ['confluentinc/cp-kafka:7.6.0', 'kafka'],
    ['rabbitmq:3-management', 'rabbitmq'],
  ])('%s becomes the part %s', (image, use) =>
    expect(ofCompose(`db: { image: "${image}" }`).services.db).toEqual({ use }),
  )

  it('gets its init scripts as seed, in their order, and names those that it cannot load', () => {
    const mounts = '[./init:/docker-entrypoint-initdb.d, ./rows.sql.gz:/docker-entrypoint-initdb.d/2.sql.gz]'
    const files = { 'init/3.sql': '', 'init/1.sql': '', 'init/4.sql.xz': '' }
    const { services, text } = ofCompose(`db: { image: mysql, volumes: ${mounts} }`, files)
    expect(services.db.seed).toEqual(['init/1.sql', 'rows.sql.gz', 'init/3.sql'])
    expect(text).toMatch(/TODO .*not loaded: init\/4.sql.xz/)
  })

  it('is recognized as the base of a Dockerfile', () => {
    const files = { 'db/Dockerfile': 'FROM postgres:17\nCOPY schema.sql /docker-entrypoint-initdb.d/' }
    expect(ofCompose('db: { build: db }', files).services.db).toEqual({ use: 'postgresql', seed: 'db/schema.sql' })
  })

  it('keeps its password, as a secret, for an application that has it in its own configuration', () => {
    const db = 'db: { image: mysql, ports: ["3306:3306"], environment: [MYSQL_USER=shop, MYSQL_PASSWORD=hush] }'
    expect(ofCompose(db, {}, 'web: ./mvnw spring-boot:run').services).toEqual({
      db: { use: 'mysql', user: 'shop', password: '${env.MYSQL_PASSWORD}' },
      web: { run: './mvnw spring-boot:run', calls: { db: 3306 }, env: { SERVER_PORT: '${port}' } },
    })
  })
})

describe('a Dockerfile', () => {
  const Dockerfile = `ARG BASE=python
FROM \${BASE} AS base
ARG WORKERS=1
ENV WORKERS=$WORKERS PATH=/venv/bin:$PATH GREETING="a b"
WORKDIR /srv
COPY src/ .
COPY docker/entry.sh /
RUN <<END
CMD in a script
END
ENTRYPOINT ["tini", "--", "/srv/wait.sh"]
EXPOSE 8080
FROM base AS dev
CMD gunicorn -w $WORKERS \\
    # a comment
    --timeout 8080 -b :8080 app:app
FROM base
CMD ["serve"]
`
  const files = { Dockerfile, 'src/wait.sh': '' }

  it('gives the command, variables, port and folder of the stage', () => {
    const { services, text } = ofCompose('web: { build: { context: ., target: dev, args: [WORKERS=2] } }', files)
    expect(services.web).toEqual({
      run: './wait.sh gunicorn -w 2 --timeout 8080 -b 127.0.0.1:${port} app:app',
      cwd: 'src',
      env: { WORKERS: '2', GREETING: 'a b' },
    })
    expect(text).toMatch(/TODO .*only in the container: PATH/)
  })

  it.each([
    ['', './wait.sh serve'],
    ['command: other', './wait.sh other'],
    ['entrypoint: own', 'own'],
    ['entrypoint: [], command: sh -c "cd a; b $$GREETING"', "sh -c 'cd a; b $GREETING'"],
  ])('with { %s } runs %s', (keys, run) =>
    expect(ofCompose(`web: { build: ., ${keys} }`, files).services.web.run).toBe(run),
  )

  it('serves another service that names the same image', () => {
    const { services } = ofCompose('web: { build: ., image: ours }\n  jobs: { image: ours, command: work }', files)
    expect(services.jobs).toMatchObject({ run: './wait.sh work', cwd: 'src', port: 'none' })
  })
})

describe('workers and steps', () => {
  it('are found in a Procfile', () => {
    const { services, errors } = ofProcfile(`release: ./migrate
worker: celery -A app worker
clock: node clock.js
jobs: node jobs.js --port $PORT
web: gunicorn app -k uvicorn.workers.UvicornWorker`)
    expect(Object.values(services).map(({ once, port }) => once ?? port)).toEqual([
      true,
      'none',
      'none',
      undefined,
      undefined,
    ])
    expect(errors).toEqual([])
  })

  it('are found in a compose file', () => {
    const { services, errors, requests, text } = ofCompose(`
  mailer: { build: ., command: ./mailer }
  schema: { build: ., command: ./schema }
  db-migrate: { build: ., command: ./migrate }
  shop: { build: ., command: ./shop, ports: [80], depends_on: { schema: { condition: service_completed_successfully }, mailer: {} } }
  sender: { build: ., command: ./sender }`)
    expect(services).toMatchObject({
      schema: { once: true },
      db_migrate: { once: true },
      shop: { after: ['schema'] },
      sender: { port: 'none' },
    })
    expect(text).toMatch(/TODO Its name suggests.*\n  db_migrate/)
    expect(requests.home.to).toBe('shop')
    expect(errors).toEqual([])
  })
})

describe('addresses', () => {
  const envOf = (environment) =>
    ofCompose(`web: { build: ., command: a, environment: ${JSON.stringify(environment)} }
  db: { image: postgres, environment: [POSTGRES_PASSWORD=hush] }
  api: { build: ., command: b, expose: [8080, 9090] }`).services.web.env

  it.each([
    ['Host=db;Port=5432;Password=a b', 'Host=${db.host};Port=${db.port};Password=${db.password}'],
    ['Server=db;Database=x', 'Server=${db.host};Port=${db.port};Database=x'],
    ['Server=tcp:api,8080;Password=hush', 'Server=${api.host},${api.port};Password=${env.DSN_PASSWORD}'],
    ['host=db port=5432 dbname=x', 'host=${db.host} port=${db.port} dbname=x'],
    ['jdbc:postgresql://db/x?password=hush', 'jdbc:postgresql://${db}/x?password=${db.password}'],
    ['postgresql+asyncpg://u:hush@db:${DB_PORT}/x', 'postgresql+asyncpg://u:${db.password}@${db}/x'],
    ['u:hush@tcp(db:5432)/x', 'u:${db.password}@tcp(${db})/x'],
    ['host=elsewhere port=5432', 'host=elsewhere port=5432'],
  ])('%s becomes %s', (DSN, linked) => expect(envOf({ DSN })).toEqual({ DSN: linked }))

  it('in separate variables become a link, with the password of the part', () => {
    expect(envOf({ PGHOST: 'db', PGPORT: '5432', PGPASSWORD: 'a', STORE_PASSWORD: 'hush', OWN_PASSWORD: 'b' })).toEqual(
      {
        PGHOST: '${db.host}',
        PGPORT: '${db.port}',
        PGPASSWORD: '${db.password}',
        STORE_PASSWORD: '${db.password}',
        OWN_PASSWORD: '${env.OWN_PASSWORD}',
      },
    )
  })

  it('of a second port get no link', () => {
    expect(envOf({ API: 'http://api:8080', ADMIN: 'http://api:9090' })).toEqual({
      API: 'http://${api}',
      ADMIN: 'http://127.0.0.1:9090',
    })
  })

  it('reach a command through its variables and options', () => {
    const { services } = ofProcfile('web: serve $CACHE -h localhost -p 6379 --port 3000', 'CACHE=redis://localhost')
    expect(services.web.run).toBe('serve redis://${cache} -h ${cache.host} -p ${cache.port} --port ${port}')
  })

  it('that browsers use add no service', () => {
    expect(Object.keys(ofProcfile('web: a', 'BASE_URL=http://localhost:3000').services)).toEqual(['web'])
  })
})

describe('an application beside its containers', () => {
  const DATABASES = `db: { image: postgres, ports: ["5433:5432"] }
  cache: { image: redis, ports: ["6379:6379"] }
  admin: { image: adminer, ports: ["8080:8080"], depends_on: [db] }`

  it('reaches them at their published ports', () => {
    const files = {
      'compose.yaml': `services:\n  ${DATABASES}`,
      Procfile: 'web: npm start',
      '.env': 'DB=postgres://localhost:5433/x',
    }
    const { services, said, errors } = drafted(files, ['compose.yaml', 'Procfile'])
    expect(services).toEqual({
      db: { use: 'postgresql' },
      cache: { use: 'valkey' },
      web: { run: 'npm start', env: { DB: 'postgres://${db}/x' }, calls: { cache: 6379 } },
    })
    expect(said).toContain('Left out admin')
    expect(errors).toEqual([])
  })

  it('takes the place of an image with --run, and keeps its variables', () => {
    const app = 'app: { image: ours, ports: ["80:8080"], environment: [DB=postgres://db/x, LISTEN_ADDR=0.0.0.0:8080] }'
    expect(ofCompose(`${app}\n  ${DATABASES}`, {}, 'app: MODE=dev ./app').services.app).toEqual({
      run: './app',
      env: { DB: 'postgres://${db}/x', LISTEN_ADDR: '127.0.0.1:${port}', MODE: 'dev' },
    })
  })
})

describe('a secret without the name of one', () => {
  it('is recognized by its form', () => {
    const { services, text } = ofProcfile('web: a', 'PAY=sk_live_hush\nCHAT=https://hooks.slack.com/services/T/B/hush')
    expect(services.web.env).toEqual({ PAY: '${env.PAY}', CHAT: '${env.CHAT}' })
    expect(text).toContain('TODO It may call hooks.slack.com')
  })

  const env = 'PW_X=hush\nLINK=x-${PW_X}'
  it.each(['{ POSTGRES_PASSWORD: "${PW_X}" }', '[POSTGRES_PASSWORD=$PW_X]'])(
    'is recognized by its use in %s',
    (use) => {
      const web = 'web: { build: ., command: a, env_file: .env, environment: { A: "${LINK}" } }'
      const { services, text } = ofCompose(`${web}\n  db: { image: postgres, environment: ${use} }`, { '.env': env })
      expect(services.web.env.A).toBe('x-${env.PW_X}')
      expect(text).not.toContain('hush')
    },
  )

  it('is recognized by its use in .env', () =>
    expect(ofProcfile('web: a', `${env}\nTOKEN=$PW_X`).text).not.toContain('hush'))
})

describe('--run', () => {
  it.each(['build: .', 'image: ours'])('keeps what still holds for a container with %s', (origin) => {
    const keys = 'scale: 2, volumes: ["./data:/data"], environment: [PATH=/bin, HOME=/root, A=1]'
    const { services, text } = ofCompose(`web: { ${origin}, ${keys} }`, {}, 'web: ./web')
    expect(services.web).toEqual({ run: './web', replicas: 2, env: { A: '1' } })
    expect(text).toMatch(/TODO .*container: PATH, HOME[^]*TODO .*mounts data/)
    expect(text).not.toContain('No command was found')
  })

  it('is refused twice for one name', () => expect(() => drafted({}, [], 'web: a\nweb: b')).toThrow('defined twice'))

  it('runs the program of a part, which a Procfile replaces with a TODO', () => {
    const line = 'r: redis-server ./my.conf'
    expect(drafted({}, [], line).services.r.run).toBe('redis-server ./my.conf')
    expect(ofProcfile(line).text).toContain('TODO valkey starts with its own settings')
    expect(ofProcfile('r: redis-server --port 6380').text).not.toContain('own settings')
  })
})

describe('a draft says what it goes without:', () => {
  it.each(['image: flyway/flyway', 'image: "postgres:16", command: psql -f a.sql'])('the step with %s', (keys) => {
    const project = `schema: { ${keys} }
  web: { build: ., command: a, depends_on: { schema: { condition: service_completed_successfully } } }`
    const { said, text } = ofCompose(project)
    expect(said).toMatch(/^Left out schema.*a step that is an image[^\n]*$/)
    expect(text).toMatch(/TODO It waits for the step schema.*\n  web:/)
    expect(ofCompose(project, {}, 'schema: ./migrate').services.web.after).toEqual(['schema'])
  })

  it('names of an account that a part does not take', () =>
    expect(ofCompose('db: { image: postgres, environment: [POSTGRES_DB=my.db, POSTGRES_USER=$DBU] }').text).toContain(
      'not copied: POSTGRES_USER, POSTGRES_DB.',
    ))

  it('a service without replicas', () => {
    const { services, said } = ofCompose('web: { build: . }\n  old: { build: ., deploy: { replicas: 0 } }')
    expect(Object.keys(services)).toEqual(['web'])
    expect(said).toContain('Left out old')
  })

  it('the end of a command', () => {
    const web = 'web: { build: ., command: npm install && npm start }'
    const override = { 'compose.override.yaml': 'services: { web: { command: [npm, start] } }' }
    expect(ofCompose(web).text).toMatch(/TODO Compose uses no shell[^]*run: npm install\n/)
    expect(ofCompose(web, override).text).not.toContain('no shell')
    expect(ofCompose('web: { build: ., command: sh -c "a && b" }').text).not.toContain('no shell')
  })

  it('the SQL database that the application does not name', () => {
    const project = 'mysql: { image: mysql, ports: ["3306:3306"] }\n  pg: { image: postgres, ports: ["5432:5432"] }'
    const { services, said } = ofCompose(project, {}, 'web: a --url=jdbc:mysql://localhost/x')
    expect(services).toEqual({ mysql: { use: 'mysql' }, web: { run: 'a --url=jdbc:mysql://${mysql}/x' } })
    expect(said).toContain('Left out pg')
    expect(ofCompose(project, {}, 'web: a').services).toHaveProperty('pg')
  })

  it.each([true, false])('Compose, if it is installed (%s) and fails', (isInstalled) => {
    const compose = { isInstalled: () => isInstalled, config: () => null }
    const source = { name: 'a.yaml', path: '/p/a.yaml', text: 'services: { a: {} }', folder: '.', read: () => null }
    const { text } = draftDescription('Test', [{ ...source, compose }], shippedParts)
    expect(text.includes('Faultline read the files itself')).toBe(isInstalled)
  })
})

describe('a port', () => {
  it('of its own makes a service no step, unlike that of its image', () => {
    const project = 'setup-wizard: { build: ., command: a, expose: [9000] }\n  migrate: { build: ., command: b }'
    const { services } = ofCompose(project, { Dockerfile: 'FROM a\nEXPOSE 80' })
    expect([services.setup_wizard.once, services.migrate.once]).toEqual([undefined, true])
  })

  it('gets no variable beside a URL', () => {
    const project = 'web: { build: ., command: a, environment: [CACHE_URL=cache] }\n  cache: { image: redis }'
    expect(ofCompose(project).services.web.env).toEqual({ CACHE_URL: '${cache}' })
  })

  it("is replaced in a program's own URL", () =>
    expect(ofProcfile('web: uvicorn a:app', 'PORT=3000\nAPI_URL=http://localhost:3000/a').services.web.env).toEqual({
      API_URL: 'http://127.0.0.1:${port}/a',
      UVICORN_PORT: '${port}',
    }))

  it('needs no TODO if the program is known to read its variable', () => {
    const textOf = (command) => ofCompose(`web: { build: ., command: ${command}, ports: [8000] }`).text
    expect(textOf('uvicorn a:app')).not.toContain('free port')
    expect(textOf('java -jar a.jar')).toContain('free port in SERVER_PORT')
  })
})

describe('the sample request', () => {
  const SERVERS = `sql: { image: example/store, ports: ["3306:3306"] }
  mail: { image: mailhog/mailhog, ports: ["8025:8025"] }
  db: { image: postgres }`

  it('goes to a service that may speak HTTP', () => {
    expect(ofCompose(`${SERVERS}\n  blog: { image: ghost, ports: ["80:2368"] }`).requests.home.to).toBe('blog')
  })

  it('has no target if there is none', () => {
    const { text, errors } = ofCompose(`${SERVERS}\n  worker: { build: ., command: work }`)
    expect(text).toContain('TODO No service seems to speak HTTP')
    expect(errors).toEqual(['requests.home.to'])
  })
})

describe('a command', () => {
  it.each([
    ['cd x; ./a', "sh -c 'cd x; ./a'"],
    ['java -jar target/*.jar', "sh -c 'java -jar target/*.jar'"],
    ['for i in 1 2; do a ${i}; done', "sh -c 'for i in 1 2; do a ${$}{i}; done'"],
    ["exec a 'b; $C' ${D:-e}", "a 'b; $C' e"],
    ['node s.js ${HOSTNAME} $RANDOM', "sh -c 'node s.js ${$}{HOSTNAME} $RANDOM'"],
    ['ID=$RANDOM node s.js', "sh -c 'ID=$RANDOM node s.js'"],
    ['a --trust 10.0.0.0/8,0.0.0.0/0 --host 0.0.0.0', 'a --trust 10.0.0.0/8,0.0.0.0/0 --host 127.0.0.1'],
    ['a -w 8080 -p 8080', 'a -w 8080 -p ${port}'],
    ['mysql -u a -phush b', 'mysql -u a -p${env.MYSQL_PASSWORD} b'],
    ["mysql -p'hu;sh' && mkdir -pv a", `sh -c 'mysql -p'"'"'\${env.MYSQL_PASSWORD}'"'"' && mkdir -pv a'`],
    ['redis-cli -a hush ping', 'redis-cli -a ${env.REDIS_PASSWORD} ping'],
    ['curl -su "bob:hush" a', 'curl -su "bob:${env.CURL_PASSWORD}" a'],
    ['pay sk_live_hush', 'pay ${env.STRIPE_KEY}'],
    ['./manage.py runserver', './manage.py runserver 127.0.0.1:${port}'],
  ])('%s becomes %s', (line, run) => expect(ofProcfile(`web: ${line}`).services.web.run).toBe(run))

  it('gets a warning for a semicolon after a word', () => {
    expect(['cd x; a', "a 'x; y'", String.raw`find . -exec a {} \;`].map(shellSyntaxIn)).toEqual(['x;', null, null])
  })

  it('gets the text ${i} for ${$}{i}', () => {
    const [{ description }] = parseDescription(ofProcfile('web: a').text).description.services
    const context = { description, home: '', places: [{ id: 'web', dir: '', ports: {} }], settings: {} }
    expect(parseCommand("sh -c 'a ${$}{i}'", context, 'web')).toEqual(['sh', '-c', 'a ${i}'])
  })
})

describe('a package.json', () => {
  const ofPackage = (scripts, files = {}) =>
    drafted({ ...files, 'package.json': JSON.stringify({ scripts }, null, 2) }, ['package.json'])
  const sample = { '.env.example': 'STORE_URI=redis://localhost:6379\r\nSTORE_PASSWORD=\r\n' }

  it('is started by its script, and refused without one', () => {
    expect(ofPackage({ dev: 'nodemon .', start: 'node .' }).services).toEqual({ web: { run: 'npm start' } })
    expect(ofPackage({ dev: 'nodemon .' }).services.web.run).toBe('npm run dev')
    expect(() => ofPackage({ test: 'jest' })).toThrow('has no services')
  })

  it('gets its variables and servers from the sample of .env, without the blanks', () => {
    const { services, said, errors } = ofPackage({ start: 'node .' }, sample)
    expect(services).toEqual({
      web: { run: 'npm start', env: { STORE_URI: 'redis://${cache}' } },
      cache: { use: 'valkey' },
    })
    expect([said, errors]).toEqual([expect.stringContaining('.env.example'), []])
  })

  it('prefers .env to its sample', () => {
    const { services, said } = ofPackage({ start: 'node .' }, { ...sample, '.env': 'MODE=own' })
    expect([services, said]).toEqual([{ web: { run: 'npm start', env: { MODE: 'own' } } }, ''])
  })
})
