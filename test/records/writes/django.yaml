# To renew it: node test/bench/writes.mjs django --data DATA, and then npm run records -- writes/django --from DATA --id ID
title: Writes of Django, call by call
