# Sends the commands of a seed file to Valkey or Redis: one command in each line, and # begins a comment.
# Arguments: the port and the file.
set -e
client=$(command -v valkey-cli || command -v redis-cli)
unset REDISCLI_AUTH VALKEYCLI_AUTH
{ LC_ALL=C sed '/^#/d' "$2"; echo; } | "$client" -h 127.0.0.1 -p "$1" --pipe > /dev/null
