# To renew it: node test/bench/writes.mjs sqlalchemy --data DATA, and then npm run records -- writes/sqlalchemy --from DATA --id ID
title: Writes of SQLAlchemy, call by call
