# What is true of each request of the descriptions in this folder. `truth.ts` holds the findings of call by call against it.
#
#   bug        the kinds of finding that are right. The request NAME_twin is the same code with this bug mended
#   harmless   it looks like a bug, and is none
#   ask        nobody could decide it from the outside, so a question is a right result too
#   with       other requests that belong to the case, and have no bug of their own. A bug's have a twin too
activerecord:
  debit_account:
    bug: [done-twice]
    what: The retry of `update_counters`, which writes COALESCE(balance, 0) - $1, debits again.
  post_comment:
    bug: [half-done, lost]
    what: An `after_commit` callback stores the notification, and a repeat that finds the comment skips it.
  update_bio:
    harmless: true
    what: A retried POST sets the same text again.

django:
  book_room:
    bug: [done-twice]
    what: A retried INSERT into `bookings` has no unique value.
  book_therapy:
    bug: [done-twice]
    what: The same bug as in book_room, in a table named `therapy_sessions`.
  dispense_packs:
    bug: [done-twice]
    what: The retry of GREATEST(stock - 3, 0) takes the packs again.
  change_phone:
    bug: [lost, half-done, wrong-answer]
    with: [view_doctor]
    what: A failed invalidation is ignored, so the cache keeps the old number for an hour.
  move_budget:
    bug: [half-done, lost]
    what: The transfer, the debit and the credit have no transaction.
  view_account:
    bug: [wrong-answer]
    what: An error of the database is answered with 401.
  save_page:
    harmless: true
    ask: true
    what: A retried PUT raises the revision twice.
  view_me:
    harmless: true
    what: A token's time of use may fail to be stored.
  sign_in:
    harmless: true
    ask: true
    what: A retried login leaves a session that nobody uses, and that expires.

gorm:
  add_to_cart:
    bug: [done-twice]
    what: The retry of an upsert adds the quantity again.
  check_out:
    bug: [done-twice, half-done]
    what: The points are added on another connection, beside a transaction that is retried.
  import_issue:
    bug: [half-done, lost]
    what: An issue stays open if closing it fails. The request also touches a token, which may fail.
  save_draft:
    bug: [lost]
    with: [view_draft]
    what: A confirmed draft is in memory for up to an hour, and is gone after a restart.
  download_file:
    bug: [done-twice]
    what: A GET uses up pages of a licence, and its retry does so again.
  toggle_alarm:
    bug: [done-twice, lost]
    what: The retry of NOT is_armed switches the alarm back.
  update_contact:
    bug: [lost]
    with: [view_contact]
    what: A failed call to the provider is only logged, so the provider keeps the old address.
  return_bike:
    bug: [done-twice]
    ask: true
    with: [rent_bike]
    what: A repeated DELETE adds a bike to the depot again, although the rental has ended already.
  open_ticket:
    harmless: true
    ask: true
    what: A failed request uses up a ticket number, which leaves a gap.
  send_heartbeat:
    harmless: true
    what: A retried POST sets a time again.
  submit_score:
    harmless: true
    what: The retry of GREATEST(best, 7) changes nothing.
  preview_prices:
    harmless: true
    what: A retried preview raises a price in a transaction that is always rolled back.

hibernate:
  pay_meal:
    bug: [done-twice]
    what: After a lost answer to COMMIT, the retry reads the new balance and debits it again, despite @Version.
  view_student:
    bug: [wrong-answer]
    what: An error of the database is answered with 404.
  rename_course:
    harmless: true
    what: A retried PUT of an entity with @Version finds nothing to change.

knex:
  place_order:
    bug: [done-twice]
    what: The retry of SELECT place_order($1, $2) has no key, and orders again.
  pay_out:
    bug: [done-twice]
    what: The retry of an UPDATE inside a WITH debits again.
  add_note:
    bug: [done-twice]
    what: The retry appends the note to a JSON column again.
  spend_credits:
    bug: [done-twice]
    what: ioredis sends an unanswered DECRBY again.
  charge_card:
    bug: [done-twice]
    what: Each attempt of POST /charge?key=… has a new key.
  sign_up:
    bug: [lost]
    what: A failed LPUSH is only logged, so the welcome mail is never sent.
  export_report:
    bug: [lost]
    what: The worker acknowledges a job before it does the work.
  preview_text:
    harmless: true
    what: A retried POST to the provider renders a text, and stores nothing.
  query_products:
    harmless: true
    what: A retried POST to the provider is a GraphQL query.
  view_home:
    harmless: true
    ask: true
    what: Without the provider, the page recommends a bestseller.
  like_post:
    harmless: true
    what: ioredis sends an unanswered SADD again.
  view_rates:
    harmless: true
    what: A rate limiter may count a request twice, in a key that expires after a minute.

sqlalchemy:
  top_up:
    bug: [done-twice]
    what: After a lost answer to COMMIT, the retry reads the new balance and adds to it again.
  save_address:
    bug: [lost]
    what: An error of the database is ignored, and the user gets a success.
  ship_parcel:
    bug: [done-twice]
    what: Each attempt has a new reference in its body. The twin's attempts differ only in a time.
  take_webhook:
    bug: [half-done, lost]
    what: The event is marked as seen before its work is committed, so a repeat skips the work.
  build_project:
    bug: [done-twice]
    ask: true
    what: A retried PUT raises the number of builds twice, and each build is billed.
  list_invoices:
    bug: [wrong-answer]
    ask: true
    what: An error of the database is answered with an empty list of unpaid invoices.
  save_preference:
    harmless: true
    what: A retried upsert sets the same value, and a later time.
  find_products:
    harmless: true
    ask: true
    what: A search is remembered as a suggestion, which may fail.
  total_cart:
    harmless: true
    ask: true
    what: A retried POST to the provider computes a tax and stores nothing, but each answer has a new id.
