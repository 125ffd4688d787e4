# Twins in Node: one service passes its deadline on or shortens it, and the other doesn't.
system: 1
name: Deadlines
x-middle: &middle { run: node grpc.mjs middle, speaks: grpc, env: { store: '${store}' } }
services:
  web:
    run: node grpc.mjs clients
    env: { passing: '${passing}', dropping: '${dropping}' }
  passing: *middle
  dropping: *middle
  store: { run: node grpc.mjs callee, speaks: grpc }
requests:
  pass: { to: web, http: GET /passing/Pass }
  shorten: { to: web, http: GET /passing/Shorten }
  drop: { to: web, http: GET /dropping/Drop }
  extend: { to: web, http: GET /dropping/Extend }
  cancel: { to: web, http: GET /dropping/Cancel }
