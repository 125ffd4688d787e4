# Usage: go.sh DIR. Compiles only at the first start.
[ -x "$1/service" ] || go build -o "$1/service" service.go
exec "$1/service"
