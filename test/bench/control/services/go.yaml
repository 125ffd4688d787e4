# The server and the pooling client of net/http.
system: 1
name: go
services:
  front: { run: "sh go.sh ${dir}", env: { BACK: "${back}" }, ready: GET /, readyWithin: 60s }
  back: { run: "sh go.sh ${dir}", ready: GET /, readyWithin: 60s }
requests:
  call: GET /
