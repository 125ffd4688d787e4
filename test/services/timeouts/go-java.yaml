# The clients of Go and Java, each with its defaults and with set values.
system: 1
name: Clients of Go and Java
x-callee: &callee { run: node callee.mjs, speaks: http }
x-java: &java sh -c 'exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$(node libraries.mjs java)/*" Clients.java'
x-jdbc: &jdbc jdbc:postgresql://${db}/app?user=app&sslmode=disable
readyWithin: 3m
services:
  go:
    run: go run clients.go
    env:
      CGO_ENABLED: '0'
      go_default: http://${go_default}
      go_timeout: http://${go_timeout}
      go_header: http://${go_header}
      go_context: http://${go_context}
  java:
    run: *java
    env:
      java_default: http://${java_default}
      java_set: http://${java_set}
  hikari_default: { run: *java, env: { hikari_default: *jdbc } }
  hikari_set: { run: *java, env: { hikari_set: *jdbc } }
  go_default: *callee
  go_timeout: *callee
  go_header: *callee
  go_context: *callee
  java_default: *callee
  java_set: *callee
  db: { use: postgresql }
requests:
  go_default: { to: go, http: GET /go_default }
  go_timeout: { to: go, http: GET /go_timeout }
  go_header: { to: go, http: GET /go_header }
  go_context: { to: go, http: GET /go_context }
  java_default: { to: java, http: GET /java_default }
  java_set: { to: java, http: GET /java_set }
  hikari_default: { to: hikari_default, http: GET /hikari_default }
  hikari_set: { to: hikari_set, http: GET /hikari_set }
