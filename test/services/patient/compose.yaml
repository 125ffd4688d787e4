# Three callers of one store, which print what they see.
name: patient
x-caller: &caller
  image: faultline-test-base
  command: node /caller.mjs
  volumes: ['./caller.mjs:/caller.mjs:ro']
  depends_on: [store]
services:
  store: { image: faultline-test-base, command: node /store.mjs, volumes: ['./store.mjs:/store.mjs:ro'], expose: [7000] }
  web: { <<: *caller, ports: ['127.0.0.1::80'] }
  jobs: *caller
  other: *caller
