# web repeats a charge whose head hasn't come after 850 ms. With the weakness, payments doesn't recognize the repeat.
system: 1
name: Charges
settings: { weakness: [none, retried-charge] }
services:
  web: { run: node charges.mjs web, env: { PAYMENTS_URL: "http://${payments}" } }
  payments: { run: node charges.mjs payments, env: { DATABASE_URL: "${db.url}", WEAKNESS: "${weakness}" } }
  db: { use: postgresql }
requests:
  pay: { to: web, http: "POST /${uuid}" }
checks:
  charged-once: { each: pay, atMostOnce: { sql: "select * from charges where ref = ${uuid}", in: db } }
promises:
  needs: { pay: [payments, db] }
