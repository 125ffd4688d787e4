/** Compose projects that use what the specification offers, as files by their paths. */

export const PROJECTS: Record<string, Record<string, string>> = {
  variables: {
    '.env': `EMPTY=
export DEBUG=1
HOST = db
URL=postgres://shop@\${HOST}:5432/shop
QUOTED="a b" # a "comment"
LITERAL='$HOST\\n'
ESCAPED="\\$HOST\\t\\"x\\""
LINES="first
second="
STYLE: yaml
API_TOKEN=hush
`,
    'web.env': 'FROM_FILE=${HOST}/${OWN}\nOWN=loses\nDEBUG\n',
    'raw.env': 'RAW="$HOST" # stays\n',
    'compose.yaml': `name: Shop
services:
  web:
    build: .
    command: node web.js --greeting "hello \${HOST}" 'a\\b' && ignored
    env_file: [.env, web.env, { path: absent.env, required: false }, { path: raw.env, format: raw }]
    environment:
      FALLBACK: \${EMPTY:-fallback}
      KEPT_EMPTY: \${EMPTY-fallback}
      NESTED: \${NOPE:-\${OTHER:-inner}}/\${HOST:-\${NEVER}}
      ALTERNATIVE: \${DEBUG:+--verbose}\${NOPE:+--never}
      TEXT: $\${HOME} costs 5$$
      REQUIRED: \${REGION:?name a region}
      PROJECT: \${COMPOSE_PROJECT_NAME}
      SIGNED: x-\${API_TOKEN}
      OWN: wins
      ABSENT:
  db: { image: "postgres:\${VERSION:-17}" }
`,
  },
  overrides: {
    'compose.yaml': `x-defaults: &defaults
  build: { context: ./app, args: [A=1, B=2] }
  environment: [MODE=base, GONE=1, KEPT=1]
services:
  web:
    <<: *defaults
    command: [node, base.js]
    ports: ["8080:80", "9000-9001:9000-9001", "53:53/udp"]
    volumes: ["./a:/data", "cache:/cache", { type: bind, source: ./b, target: /b }]
    depends_on: [db]
    healthcheck: { test: [CMD, a] }
  jobs: { <<: *defaults, command: node jobs.js, ports: ["1:1"], expose: [7000], links: ["db:store"] }
  db: { image: postgres, networks: { default: { aliases: [pg] } }, secrets: [password] }
  debugger: { image: debugger, profiles: [debug] }
volumes: { cache: }
secrets: { password: { file: ./password.txt } }
`,
    'compose.override.yaml': `services:
  web:
    build: { target: dev, args: { B: 3 } }
    command: node dev.js
    environment: { MODE: dev }
    ports: ["8080:80", "127.0.0.1:9229:9229"]
    volumes: ["./c:/data:ro"]
    depends_on: { jobs: { condition: service_completed_successfully } }
    healthcheck: { test: b || c }
  jobs:
    ports: !reset []
    environment: !override { ONLY: this }
    deploy: { replicas: 2 }
`,
  },
  includes: {
    'compose.yaml': `include:
  - infra/compose.yaml
  - { path: [mail/base.yaml, mail/more.yaml], env_file: mail/vars.env }
services:
  web: { extends: { file: common/base.yaml, service: app }, environment: { ROLE: web }, ports: ["80:80"] }
  jobs: { extends: web, command: work, ports: !override ["81:81"] }
`,
    'common/base.yaml': `services:
  root: { build: ../app, environment: { ROLE: none, LEVEL: info }, env_file: base.env }
  app: { extends: root, command: serve, volumes: ["./conf:/conf"] }
`,
    'common/base.env': 'BASE=1',
    'infra/compose.yaml': `services:
  db: { image: "postgres:\${VERSION}", environment: [POSTGRES_DB], volumes: ["./init:/docker-entrypoint-initdb.d"] }
  tool: { build: { dockerfile: Tool } }
`,
    'infra/.env': 'VERSION=16\nPOSTGRES_DB=orders',
    'mail/base.yaml': 'services: { mail: { image: "mail:${TAG}" } }',
    'mail/more.yaml': 'services: { mail: { ports: ["1025:25"] } }',
    'mail/vars.env': 'TAG=2',
  },
  profiles: {
    '.env': 'COMPOSE_PROFILES=jobs,other',
    'compose.yaml': `services:
  web: { image: a }
  jobs: { image: a, profiles: [jobs] }
  debugger: { image: a, profiles: [debug] }
`,
  },
}
