system: 1
name: Notes
settings: { atomic: false, fragile: false, strict: false }
services:
  notes:
    run: node notes.mjs
    env:
      DATABASE_URL: ${db.url}
      RANKING_URL: ${ranking.url}
      ATOMIC: ${atomic}
      FRAGILE: ${fragile}
      STRICT: ${strict}
    ready: GET /health
  ranking: { run: node ../service.mjs, ready: GET /health }
  db: { use: postgresql }
requests:
  login: { http: POST /login, setup: true, keep: token }
  add:
    http: POST /notes
    headers: { Authorization: "Bearer ${token}", Idempotency-Key: "${uuid}" }
    keep: id
  remove:
    http: DELETE /notes/${id}
    headers: { Authorization: "Bearer ${token}" }
  rank: GET /ranking
