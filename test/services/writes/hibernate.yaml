# Hibernate on PostgreSQL. It has few cases, because a JVM takes seconds to restart. truth.yaml describes them.
system: 1
name: Writes of Hibernate
x-run: &run sh -c 'cd "$(node libraries.mjs java)" && exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "bin:libs/*" School'
x-db: &db { use: postgresql, seed: hibernate.sql }
services:
  web: { run: *run, env: { JDBC_URL: "jdbc:postgresql://${db}/app?user=app&sslmode=disable" } }
  db: *db
  twin: { run: *run, env: { MENDED: "true", JDBC_URL: "jdbc:postgresql://${twin_db}/app?user=app&sslmode=disable" } }
  twin_db: *db
requests:
  pay_meal: &pay_meal { to: web, http: POST /meals, form: { meal: "${uuid}", price: "450" } }
  pay_meal_twin: { <<: *pay_meal, to: twin }
  view_student: { to: web, http: GET /student }
  view_student_twin: { to: twin, http: GET /student }

  rename_course: { to: web, http: PUT /course, form: { title: "Latin ${counter}" } }
