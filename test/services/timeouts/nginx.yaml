# nginx with its defaults, with `proxy_next_upstream`, and with connections that it keeps open.
system: 1
name: nginx
x-callee: &callee { run: node callee.mjs, speaks: http }
services:
  nginx:
    run: sh nginx.sh ${dir} ${pair.hosts}
    files:
      nginx.conf: |
        daemon off; master_process off; pid ${dir}/pid; error_log stderr; events {}
        http {
          access_log off; client_body_temp_path ${dir}; proxy_temp_path ${dir};
          fastcgi_temp_path ${dir}; uwsgi_temp_path ${dir}; scgi_temp_path ${dir};
          upstream pair { include ${dir}/pair.conf; }
          upstream writes { server ${writes} max_fails=0; server ${writes} max_fails=0; }
          upstream closes_first { server ${closes_first}; keepalive 4; }
          upstream stays_open { server ${stays_open}; keepalive 4; keepalive_timeout 1500ms; }
          server {
            listen 127.0.0.1:${port};
            location /defaults { proxy_pass http://${defaults}/item; }
            location /pair {
              proxy_pass http://pair/item; proxy_connect_timeout 900ms; proxy_read_timeout 500ms;
              proxy_next_upstream error timeout http_503;
            }
            location /writes {
              proxy_pass http://writes/item; proxy_connect_timeout 1s; proxy_read_timeout 700ms;
              proxy_next_upstream error timeout http_429 non_idempotent;
            }
            location /closes_first {
              proxy_pass http://closes_first/item; proxy_connect_timeout 1s; proxy_read_timeout 800ms;
              proxy_http_version 1.1; proxy_set_header Connection "";
            }
            location /stays_open {
              proxy_pass http://stays_open/item; proxy_connect_timeout 1s; proxy_read_timeout 800ms;
              proxy_http_version 1.1; proxy_set_header Connection "";
            }
          }
        }
  defaults: *callee
  pair: { run: node callee.mjs, speaks: http, replicas: 2 }
  writes: *callee
  closes_first: { run: node callee.mjs 1500, speaks: http }
  stays_open: { run: node callee.mjs 3000, speaks: http }
requests:
  defaults: { to: nginx, http: GET /defaults }
  pair: { to: nginx, http: GET /pair }
  writes: { to: nginx, http: POST /writes }
  closes_first: { to: nginx, http: POST /closes_first }
  stays_open: { to: nginx, http: GET /stays_open }
