# nginx.sh FOLDER ADDRESSES: runs the nginx.conf of that folder, with the addresses as the upstream `pair`.
echo "$2" | tr , '\n' | sed 's/.*/server & max_fails=0;/' > "$1/pair.conf"
PATH=$PATH:/usr/sbin exec nginx -e stderr -c "$1/nginx.conf"
