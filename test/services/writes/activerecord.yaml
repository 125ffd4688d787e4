# ActiveRecord on PostgreSQL. truth.yaml describes the cases.
system: 1
name: Writes of ActiveRecord
x-db: &db { use: postgresql, seed: activerecord.sql }
services:
  web: { run: ruby forum.rb, env: { DATABASE_URL: "${db.url}" } }
  db: *db
  twin: { run: ruby forum.rb, env: { MENDED: "true", DATABASE_URL: "${twin_db.url}" } }
  twin_db: *db
requests:
  debit_account: &debit_account
    to: web
    http: POST /debits
    json: { amount: 30 }
    intended: [{ byRepeat: true, because: the terminal never sends a debit again }]
  debit_account_twin: { <<: *debit_account, to: twin }
  post_comment: &post_comment { to: web, http: POST /comments, headers: { Idempotency-Key: "${uuid}" }, json: { body: Thanks } }
  post_comment_twin: { <<: *post_comment, to: twin }

  update_bio: { to: web, http: POST /profile, json: { bio: "Gardener for ${counter} years" } }
