# Django on PostgreSQL, with its cache in Redis. truth.yaml describes the cases.
system: 1
name: Writes of Django
x-run: &run sh -c 'PYTHONPATH=$(node libraries.mjs python)/libs exec python3 clinic.py'
x-db: &db { use: postgresql, seed: django.sql }
x-key: &key { Idempotency-Key: "${uuid}" }
x-sent-once: &sent_once [{ byRepeat: true, because: the app never sends a booking again }]
services:
  web: { run: *run, speaks: http, env: { DATABASE: "${db}", REDIS_URL: "${cache.url}" } }
  db: *db
  cache: { use: valkey }
  twin: { run: *run, speaks: http, env: { MENDED: "true", DATABASE: "${twin_db}", REDIS_URL: "${twin_cache.url}" } }
  twin_db: *db
  twin_cache: { use: valkey }
requests:
  book_room: &book_room { to: web, http: POST /rooms/book, json: { patient: Ann }, intended: *sent_once }
  book_room_twin: { <<: *book_room, to: twin }
  book_therapy: &book_therapy { to: web, http: POST /therapies/book, json: { patient: Ann }, intended: *sent_once }
  book_therapy_twin: { <<: *book_therapy, to: twin }
  dispense_packs: &dispense_packs { to: web, http: POST /dispensings, headers: *key, json: { packs: 3 } }
  dispense_packs_twin: { <<: *dispense_packs, to: twin }
  change_phone: &change_phone { to: web, http: PUT /doctor/phone, json: { phone: "555-${counter}" } }
  change_phone_twin: { <<: *change_phone, to: twin }
  view_doctor: { to: web, http: GET /doctor }
  view_doctor_twin: { to: twin, http: GET /doctor }
  move_budget: &move_budget { to: web, http: POST /transfers, headers: *key, json: { amount: 30 } }
  move_budget_twin: { <<: *move_budget, to: twin }
  view_account: &view_account { to: web, http: GET /account, headers: { X-Api-Key: key-of-ann } }
  view_account_twin: { <<: *view_account, to: twin }

  save_page: { to: web, http: PUT /page, json: { body: "Text ${counter}" } }
  view_me: { to: web, http: GET /me, headers: { X-Api-Key: key-of-ann } }
  sign_in: { to: web, http: POST /login, json: { user: ann } }
