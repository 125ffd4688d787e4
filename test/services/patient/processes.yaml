system: 1
name: patient
services:
  store: { run: node store.mjs }
  web: { run: node caller.mjs, env: { STORE: '${store}' } }
  jobs: { run: node caller.mjs, env: { STORE: '${store}' } }
  other: { run: node caller.mjs, env: { STORE: '${store}' } }
requests:
  home: { http: GET /, to: web }
