# GORM on MySQL, and a provider whose data can't be read. truth.yaml describes the cases.
system: 1
name: Writes of GORM
x-run: &run sh -c 'exec "$(node libraries.mjs go)/bin/gorm"'
x-db: &db { use: mysql, seed: gorm.sql }
x-provider: &provider { run: node provider.mjs, speaks: http, env: { DATA_FILE: "${dir}/data" } }
x-key: &key { Idempotency-Key: "${uuid}" }
services:
  web:
    run: *run
    env:
      DSN: app:faultline@tcp(${db})/app?parseTime=true&interpolateParams=true
      PROVIDER_URL: http://${provider}
  db: *db
  provider: *provider
  twin:
    run: *run
    env:
      MENDED: "true"
      DSN: app:faultline@tcp(${twin_db})/app?parseTime=true&interpolateParams=true
      PROVIDER_URL: http://${twin_provider}
  twin_db: *db
  twin_provider: *provider
requests:
  add_to_cart: &add_to_cart { to: web, http: POST /cart, headers: *key, json: { sku: tea, qty: 2 } }
  add_to_cart_twin: { <<: *add_to_cart, to: twin }
  check_out: &check_out { to: web, http: POST /purchases, headers: *key, json: { total: 30 } }
  check_out_twin: { <<: *check_out, to: twin }
  import_issue: &import_issue { to: web, http: POST /issues, headers: *key, json: { title: Typo, closed: true } }
  import_issue_twin: { <<: *import_issue, to: twin }
  save_draft: &save_draft { to: web, http: "PUT /drafts/${uuid}", json: { text: Dear Ann }, keep: { draft: id } }
  save_draft_twin: { <<: *save_draft, to: twin, keep: { twinDraft: id } }
  view_draft: { to: web, http: "GET /drafts/${draft}" }
  view_draft_twin: { to: twin, http: "GET /drafts/${twinDraft}" }
  download_file: &download_file { to: web, http: "GET /downloads/${uuid}?pages=12" }
  download_file_twin: { <<: *download_file, to: twin }
  toggle_alarm: &toggle_alarm { to: web, http: POST /alarm/toggle, headers: *key }
  toggle_alarm_twin: { <<: *toggle_alarm, to: twin }
  update_contact: &update_contact { to: web, http: PUT /contact, json: { email: "ann${counter}@example.com" } }
  update_contact_twin: { <<: *update_contact, to: twin }
  view_contact: { to: web, http: GET /contact }
  view_contact_twin: { to: twin, http: GET /contact }
  rent_bike: &rent_bike { to: web, http: POST /rentals, headers: *key, keep: { rental: id } }
  rent_bike_twin: { <<: *rent_bike, to: twin, keep: { twinRental: id } }
  return_bike: { to: web, http: "DELETE /rentals/${rental}" }
  return_bike_twin: { to: twin, http: "DELETE /rentals/${twinRental}" }

  open_ticket: { to: web, http: POST /tickets, headers: *key, json: { subject: Printer } }
  send_heartbeat: { to: web, http: POST /heartbeat }
  submit_score: { to: web, http: POST /scores, json: { score: "${counter}" } }
  preview_prices: { to: web, http: POST /prices/preview, json: { raise: 5 } }
