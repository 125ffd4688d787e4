# To renew it: node test/bench/writes.mjs activerecord --data DATA, and then npm run records -- writes/activerecord --from DATA --id ID
title: Writes of ActiveRecord, call by call
