# To renew it: node test/bench/writes.mjs hibernate --data DATA, and then npm run records -- writes/hibernate --from DATA --id ID
title: Writes of Hibernate, call by call
