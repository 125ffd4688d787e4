# To renew it: node test/bench/writes.mjs gorm --data DATA, and then npm run records -- writes/gorm --from DATA --id ID
title: Writes of GORM, call by call
