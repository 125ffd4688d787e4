# MongoDB's drivers in three languages: with defaults, with the separate timeouts, and with timeoutMS.
system: 1
name: Clients of MongoDB
x-python: &python sh -c 'PYTHONPATH=$(node libraries.mjs python) exec python3 -B mongodb_clients.py'
x-java: &java sh -c 'exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$(node libraries.mjs java)/*" Mongodb.java'
x-default: &default { db: '${db.url}' }
x-set: &set
  db: ${db.url}&socketTimeoutMS=700&connectTimeoutMS=1100&serverSelectionTimeoutMS=1800&retryWrites=false
x-whole: &whole { db: '${db.url}&retryReads=false&timeoutMS=900' }
readyWithin: 3m
services:
  node_default: { run: node mongodb.mjs, env: *default }
  node_set: { run: node mongodb.mjs, env: *set }
  node_whole: { run: node mongodb.mjs, env: *whole }
  python_default: { run: *python, env: *default }
  python_set: { run: *python, env: *set }
  python_whole: { run: *python, env: *whole }
  java_default: { run: *java, env: *default }
  java_set: { run: *java, env: *set }
  java_whole: { run: *java, env: *whole }
  db: { use: mongodb, settings: { replicaSet: true } } # a single server has no retryable writes
requests:
  node_default: { to: node_default, http: GET /read }
  node_default_write: { to: node_default, http: GET /write }
  node_set: { to: node_set, http: GET /read }
  node_set_write: { to: node_set, http: GET /write }
  node_whole: { to: node_whole, http: GET /read }
  python_default: { to: python_default, http: GET /read }
  python_default_write: { to: python_default, http: GET /write }
  python_set: { to: python_set, http: GET /read }
  python_set_write: { to: python_set, http: GET /write }
  python_whole: { to: python_whole, http: GET /read }
  java_default: { to: java_default, http: GET /read }
  java_default_write: { to: java_default, http: GET /write }
  java_set: { to: java_set, http: GET /read }
  java_set_write: { to: java_set, http: GET /write }
  java_whole: { to: java_whole, http: GET /read }
