import { draftDescription } from '@shared/system/draft/draft'
import { parseDescription } from '@shared/system/parse'
import { commandOf, shellSyntaxIn } from '@shared/system/texts/command'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { shippedParts } from '../../../src-main/engine/plans'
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
    [{ 'compose.yaml': 'include: [compose.yaml]' }, 'leads in a circle'],
    [{ 'compose.yaml': 'services: { a: { extends: b }, b: { extends: a } }' }, 'leads in a circle'],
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
    ['./manage.py runserver', './manage.py runserver 127.0.0.1:${port}'],
  ])('%s becomes %s', (line, run) => expect(ofProcfile(`web: ${line}`).services.web.run).toBe(run))

  it('gets a warning for a semicolon after a word', () => {
    expect(['cd x; a', "a 'x; y'", String.raw`find . -exec a {} \;`].map(shellSyntaxIn)).toEqual(['x;', null, null])
  })

  it('gets the text ${i} for ${$}{i}', () => {
    const [{ description }] = parseDescription(ofProcfile('web: a').text).description.services
    const scene = { description, home: '', places: [{ id: 'web', dir: '', ports: {} }], settings: {} }
    expect(commandOf("sh -c 'a ${$}{i}'", scene, 'web')).toEqual(['sh', '-c', 'a ${i}'])
  })
})
