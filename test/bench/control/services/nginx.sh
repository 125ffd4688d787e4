# Usage: nginx.sh DIR PORT. Answers each request, or passes it on to BACK if that is set.
if [ -n "$BACK" ]; then
  upstream="upstream back { server $BACK; keepalive 8; }"
  answer='proxy_pass http://back; proxy_http_version 1.1; proxy_set_header Connection "";'
fi
cat > "$1/nginx.conf" <<CONF
daemon off;
master_process off;
pid nginx.pid;
events {}
http {
  access_log off;
  $(for kind in client_body proxy fastcgi uwsgi scgi; do echo "${kind}_temp_path $kind;"; done)
  $upstream
  server { listen 127.0.0.1:$2; location / { ${answer:-return 200;} } }
}
CONF
PATH=$PATH:/usr/sbin exec nginx -p "$1" -c nginx.conf -e stderr
