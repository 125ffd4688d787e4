# A proxy with a pool of connections, in front of a second nginx.
system: 1
name: nginx
services:
  front: { run: "sh nginx.sh ${dir} ${port}", env: { BACK: "${back}" }, ready: GET /, readyWithin: 60s }
  back: { run: "sh nginx.sh ${dir} ${port}", ready: GET /, readyWithin: 60s }
requests:
  call: GET /
