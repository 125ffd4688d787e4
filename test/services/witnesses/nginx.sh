# nginx.sh FOLDER PORT UPSTREAMS: gives up after 400 ms and tries the next upstream. Its access log has each attempt.
cat > "$1/nginx.conf" <<END
daemon off; master_process off; pid $1/pid; error_log stderr; events {}
http {
  log_format attempts '\$msec|\$upstream_status|\$upstream_response_time';
  access_log $PWD/nginx.log attempts;
  client_body_temp_path $1; proxy_temp_path $1; fastcgi_temp_path $1; uwsgi_temp_path $1; scgi_temp_path $1;
  upstream pair { $(echo "$3" | tr , '\n' | sed 's/.*/server & max_fails=0;/') }
  server { listen 127.0.0.1:$2; location / { proxy_pass http://pair; proxy_read_timeout 400ms; } }
}
END
PATH=$PATH:/usr/sbin exec nginx -c "$1/nginx.conf"
