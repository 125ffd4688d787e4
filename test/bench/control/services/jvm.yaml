# The server and the pooling client of the JDK.
system: 1
name: jvm
services:
  front: { run: "sh jvm.sh ${dir}", env: { BACK: "${back}" }, ready: GET /, readyWithin: 60s }
  back: { run: "sh jvm.sh ${dir}", ready: GET /, readyWithin: 60s }
requests:
  call: GET /
