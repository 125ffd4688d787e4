# Two servers with one sync worker each, which serves one connection at a time.
system: 1
name: gunicorn
services:
  front: { run: "env PYTHONDONTWRITEBYTECODE=1 gunicorn --bind 127.0.0.1:${port} service:app", env: { BACK: "${back}" }, ready: GET /, readyWithin: 60s }
  back: { run: "env PYTHONDONTWRITEBYTECODE=1 gunicorn --bind 127.0.0.1:${port} service:app", ready: GET /, readyWithin: 60s }
requests:
  call: GET /
