# To renew it: node test/bench/writes.mjs knex --data DATA, and then npm run records -- writes/knex --from DATA --id ID
title: Writes of Knex, call by call
