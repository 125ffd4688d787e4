title: "An order without its ticket"
incident:
  what: "A shop on nopCommerce had an order that lacked some of its items. A database error had interrupted the code that stores them, which used no transaction."
  when: "2020-12-07"
  source:
    - https://github.com/nopSolutions/nopCommerce/issues/5211
unlike: "There, a login to SQL Server failed. Here PostgreSQL reports a deadlock for some of the tickets."
watch:
  - "Some orders fail in both variants. Without a transaction, their rows stay in the database."
operator:
  - "Store all rows that belong together in one transaction."
faults: [database-error]
tells:
  bad: "no transaction"
  good: "one transaction"
  metrics: [check]
