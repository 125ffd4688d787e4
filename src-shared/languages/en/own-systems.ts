/** Describing one's own system in the window: templates, help for the keys, and what can go wrong. */

export const ownSystems = {
  dialogs: {
    source: 'Choose the files of your services and their requests',
    folder: 'Choose the folder of your project',
  },
  typed: 'the requests',
  tooManyRequests: (most: number) => `A description can have at most ${most} requests.`,
  chooseVersion: 'Overwrite it with your text, or load the file. After loading, Ctrl+Z brings your text back.',
  notListed: 'This description is no longer in the list. Open its file again.',

  templates: {
    service: (name: string) => `# Commands run in the folder of this file.
system: 1
name: ${name}
services:
  web:
    # TODO Write the command that starts your service. It gets a free port in PORT.
    run: node server.js
    env: # naming a service creates a link, on which faults can act
      DATABASE_URL: \${db.url}
      REDIS_URL: \${cache.url}
    ready: GET /health
  # Faultline starts a fresh, empty server for each of these. Delete those that you don't need.
  db: { use: postgresql }
  cache: { use: valkey }
requests:
  # TODO Replace this with the requests of your users.
  home: GET /
`,
    running: (name: string) => `# Faultline starts and stops none of these services. It sits on the links between them.
system: 1
name: ${name}
services:
  web:
    # TODO Write the address of your service.
    at: 127.0.0.1:8080
    # TODO Configure your service to reach db at 127.0.0.1:15432. This port is open during a trial or a run.
    calls: { db: 15432 }
  db:
    at: 127.0.0.1:5432
requests:
  # TODO Replace this with the requests of your users.
  home: GET /
`,
  },

  help: {
    top: {
      system: 'the version of this format, which is 1',
      services: 'your services and their dependencies, each with run, use, at or answers',
      requests: 'the requests of users, each with a name, e.g. view: GET /orders/1',
      settings: 'values that a plan can change, each with its default, e.g. payTimeout: 1s',
      rules: 'conditions that the settings have to meet',
      programs: 'how to get each program that may be missing',
      lists: 'values that requests choose from, e.g. item: [tea, coffee]',
      client: 'what all requests share, such as headers; for a cluster, how a client writes and reads',
      support: 'for a cluster: nodes that only faults which name them act on, such as a load balancer',
      ports: 'for a cluster: a name for each port that a node listens on',
      values: 'for a cluster: texts that commands and files use more than once',
      env: 'for a cluster: the environment variables of each node',
      files: 'for a cluster: config files with placeholders',
      run: 'for a cluster: the command of each process of a node',
      ready: 'for a cluster: the answers that show that a node has started',
      status: 'for a cluster: how to ask a node for its role',
    },
    service: {
      run: 'the command that starts the service; it gets a free port in PORT',
      use: 'a part that ships with Faultline, such as postgresql or valkey, or the path of one of your own',
      at: 'the address of a service that already runs, e.g. 127.0.0.1:8080',
      replicas: 'how many copies of the service run',
      env: 'environment variables; the placeholder of another service, such as ${db}, creates a link to it',
      ready: 'a request that succeeds once the service has started, e.g. GET /health',
      calls:
        'a fixed port for each link, if the service already runs or has the port in its code, e.g. { db: 15432 }; or the services whose HTTPS host stands in its code, or that a container calls, e.g. [api]',
      ports: 'names of further free ports: with [admin], write ${admin.port}',
      files: 'config files with placeholders, written to ${dir}',
      children: 'programs that the service starts, if a fault should name them',
      settings: 'the settings of the part',
      user: 'the user of the database',
      database: 'the name of the database',
      stop: 'the command that stops a service that already runs',
      start: 'the command that starts it again',
    },
    request: {
      to: 'the service that gets the request',
      http: 'the method and the path, e.g. POST /orders',
      headers: 'headers, e.g. { Authorization: "Bearer ${env.TOKEN}" }',
      basicAuth: 'user and password, separated by a colon',
      body: 'the body as a text',
      json: 'the body as JSON, e.g. { item: tea }',
      form: 'the body as the fields of a form',
      ok: 'the statuses of a good answer; by default any 2xx',
      okErrors: 'the GraphQL or JSON-RPC errors that a good answer may have: codes, fields that may fail, or any',
      contains: 'a text that a good answer contains',
      has: 'the JSON fields of a good answer, e.g. { status: paid }',
      lacks: 'the JSON fields that a good answer doesn’t have',
      keep: 'a value of the answer for later requests: with keep: id, they can use ${id}',
      after: 'requests that have to succeed before this one is sent',
      forget: 'kept values that this request uses up',
    },
    placeholders: {
      address: (service: string) => `host and port of the link to ${service}`,
      host: (service: string) => `the host of the link to ${service}`,
      linkPort: (service: string) => `the port of the link to ${service}`,
      url: (service: string) => `the link to ${service} as a URL`,
      port: 'the port on which this service has to listen',
      dir: 'an empty folder of its own, which outlasts restarts',
      home: 'the folder of this description',
    },
  },
}
