# Descriptions that together open every map and list of the format. See plans.yaml.
system: 1
name: Services
settings: { NAME1: 1 }
services:
  NAME2:
    run: a
    replicas: 1
    ports: [NAME]
    env: { NAME: a }
    files: { NAME: a }
    children: [a]
    ready: &ready { port: NAME, http: GET /, headers: { NAME: a }, body: a, ok: a, logs: a }
    after: NAME4
  NAME3: { run: a, after: [NAME4], ports: [NAME], replicas: '${NAME1}', env: [A=a], ready: [{ send: a, ok: a }, { http: GET / }] }
  NAME4: { use: postgresql, settings: {}, user: a, database: a, password: a, seed: a }
  NAME6: { use: postgresql, seed: [a] }
  NAME5: { at: '127.0.0.1:1', calls: { NAME4: 2 }, stop: a, start: a, ready: GET / }
  NAME20:
    host: a
    delay: 1s
    answers: { /NAME1: { headers: { NAME: a }, body: a }, /NAME2: { json: a }, /NAME3: 204 }
  NAME21: { run: a, calls: [NAME20] }
client: { headers: { NAME: a }, basicAuth: a }
requests:
  NAME1:
    to: NAME2
    http: POST /
    headers: { NAME: a }
    basicAuth: a
    body: a
    ok: 200
    contains: a
    has: a
    lacks: a
    okErrors: a
    keep:
      NAME6: a
      NAME7: { header: a }
      NAME8: { cookie: a }
      NAME12: { location: /* }
      NAME13: { decodedCookie: a }
      NAME14: { cookies: all }
      NAME15: { input: a }
      NAME16: { meta: a }
      NAME17: { link: /* }
      NAME18: { following: a }
    forget: []
    intended: [{ finding: lost, effect: a, call: a, undoneBy: a, because: a }]
  NAME2: { to: NAME2, http: POST /, json: a, ok: [200], contains: [a], lacks: [a], okErrors: [a], keep: a }
  NAME3: { to: NAME2, http: 'POST /${a}', form: { NAME1: a, NAME2: [a] }, keep: [b], forget: a, after: NAME1 }
  NAME4: { to: NAME2, http: 'POST /${b}', forget: [b], after: [NAME1] }
lists: { NAME9: a.csv, NAME10: [a], NAME11: [{ NAME: a }] }
checks:
  NAME1: { each: NAME3, then: { to: NAME2, http: 'GET /${b}', headers: { NAME: a }, basicAuth: a, body: a, ok: 200, contains: a, has: a, lacks: a, okErrors: a } }
  NAME2: { each: NAME3, then: { to: NAME2, http: 'GET /${b}', json: a, ok: [200], contains: [a], lacks: [a], okErrors: [a] } }
  NAME3: { each: NAME3, then: { to: NAME2, http: 'GET /${b}', form: { NAME1: a, NAME2: [a] } } }
  NAME4: { each: NAME3, then: { sql: 'a ${b}', in: NAME2, is: a } }
  NAME5: { each: NAME3, then: { redis: 'a ${b}', in: NAME2 } }
  NAME31: { each: NAME3, then: { mongodb: 'db.jobs.find({ id: "${b}" })', in: NAME2 } }
  NAME6: { each: NAME3, then: 'GET /${b}', by: a }
  NAME7: { finally: { to: NAME2, http: GET /, headers: { NAME: a }, basicAuth: a, body: a, ok: 200, contains: a, has: a, lacks: a, okErrors: a } }
  NAME8: { finally: { to: NAME2, http: GET /, json: a, ok: [200], contains: [a], lacks: [a], okErrors: [a] } }
  NAME9: { finally: { to: NAME2, http: GET /, form: { NAME1: a, NAME2: [a] } } }
  NAME10: { finally: { sql: a, in: NAME2, is: a } }
  NAME11: { finally: { redis: a, in: NAME2 } }
  NAME32: { finally: { mongodb: db.jobs.count(), in: NAME2 } }
  NAME12: { finally: { command: a } }
  NAME13: { finally: GET / }
  NAME14: { each: NAME3, atMostOnce: { link: a, call: a } }
  NAME15: { each: NAME3, atMostOnce: { sql: 'a ${b}', in: NAME2 } }
  NAME16: { each: NAME3, atMostOnce: { redis: 'a ${b}', in: NAME2 } }
  NAME33: { each: NAME3, atMostOnce: { mongodb: 'db.jobs.find({ id: "${b}" })', in: NAME2 } }
promises: { needs: { NAME1: NAME2, NAME2: [NAME2] } }
remedies:
  - { prevents: a, in: [a], settings: { NAME1: 1 } }
accepted:
  - { weakness: a, finding: a, because: a }
---
system: 1
name: A cluster
nodes: [NAME1]
support: [NAME2]
ports: [NAME]
settings: { NAME3: 1, NAME4: [a, b] }
rules: [nodes >= 1, { is: nodes >= 1, because: a }]
programs: { NAME1: a, NAME2: { get: a, since: { NAME3: 1 }, for: [.a] } }
values: { NAME5: a, NAME6: { NAME1: a, else: a }, NAME7: { all: a, join: a }, NAME8: { others: a }, NAME99: { callers: a } }
offers: { NAME9: a, NAME10: { NAME1: a, else: a }, NAME11: { all: a, join: a }, NAME12: { others: a } }
knownAs: { names: [a], images: [a], programs: [a], schemes: [a], user: [a], database: [a], password: [a], port: 1, service: a }
env: &byNode { NAME1: a, NAME2: { NAME1: a, else: a } }
files: *byNode
run: *byNode
setup: a
loaders: { NAME: a }
children: [a]
unprivileged: [NAME1]
ready: { port: NAME, http: GET /, headers: { NAME: a }, body: a, ok: a }
status: { port: NAME, http: GET /, headers: { NAME: a }, body: a, leader: a, follower: a, term: (a) }
client:
  port: NAME
  write: { port: NAME, http: PUT /, headers: { NAME: a }, body: a, ok: a }
  read: { port: NAME, http: GET /, headers: { NAME: a }, body: a, ok: (a), absent: a }
  elsewhere: a
---
system: 1
name: A cluster without HTTP
nodes: 3
ports: [NAME]
run: { NAME: a }
ready: [{ send: a, ok: a }, { http: GET / }]
status: { send: a, leader: a, follower: a }
client: { write: { send: a, ok: a }, read: { send: a, ok: (a) } }
---
system: 1
name: A cluster with a client program
ports: [NAME]
run: { NAME: a }
ready: GET /
client: { program: a }
requests: { NAME1: GET /, NAME2: {} }
---
system: 1
compose: a
---
system: 1
compose: { files: a, profiles: a, without: NAME2, empty: a, allow: a }
---
system: 1
compose: { files: [a], profiles: [a], without: [NAME2], empty: [a], allow: [a] }
