# SQLAlchemy on MySQL, and a provider whose data can't be read. truth.yaml describes the cases.
system: 1
name: Writes of SQLAlchemy
x-run: &run sh -c 'PYTHONPATH=$(node libraries.mjs python)/libs exec python3 store.py'
x-db: &db { use: mysql, seed: sqlalchemy.sql }
x-provider: &provider { run: node provider.mjs, speaks: http, env: { DATA_FILE: "${dir}/data" } }
x-key: &key { Idempotency-Key: "${uuid}" }
services:
  web:
    run: *run
    env: { DATABASE_URL: "mysql+pymysql://app:faultline@${db}/app", PROVIDER_URL: "http://${provider}" }
  db: *db
  provider: *provider
  twin:
    run: *run
    env: { MENDED: "true", DATABASE_URL: "mysql+pymysql://app:faultline@${twin_db}/app", PROVIDER_URL: "http://${twin_provider}" }
  twin_db: *db
  twin_provider: *provider
requests:
  top_up: &top_up { to: web, http: POST /top-ups, headers: *key, json: { amount: "19.90" } }
  top_up_twin: { <<: *top_up, to: twin }
  save_address: &save_address { to: web, http: PUT /address, json: { street: "${counter} High Street" } }
  save_address_twin: { <<: *save_address, to: twin }
  ship_parcel: &ship_parcel { to: web, http: POST /shipments, json: { order: "${uuid}", city: Leeds } }
  ship_parcel_twin: { <<: *ship_parcel, to: twin }
  take_webhook: &take_webhook { to: web, http: POST /webhooks/subscribed, headers: *key, json: { plan: pro } }
  take_webhook_twin: { <<: *take_webhook, to: twin }
  build_project: &build_project { to: web, http: PUT /project, headers: *key, json: { source: "Text ${counter}" } }
  build_project_twin: { <<: *build_project, to: twin }
  list_invoices: { to: web, http: GET /invoices }
  list_invoices_twin: { to: twin, http: GET /invoices }

  save_preference: { to: web, http: POST /preferences, json: { theme: dark } }
  find_products: { to: web, http: GET /products?q=tea }
  total_cart: { to: web, http: POST /cart/total, json: { net: 50 } }
