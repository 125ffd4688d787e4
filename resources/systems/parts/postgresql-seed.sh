# Loads a seed file into PostgreSQL: SQL, a dump in the custom format, or a shell script.
# Arguments: hosts, ports, user, database, file.
set -e
unset PGSERVICE PGHOSTADDR PGOPTIONS PGSSLMODE PGCLIENTENCODING
export PGHOST="$1" PGPORT="$2" PGUSER="$3" PGDATABASE="$4" PGTARGETSESSIONATTRS=read-write PSQLRC=/dev/null
export POSTGRES_USER="$3" POSTGRES_DB="$4" # as in the image
file=$5

case "$file" in
  *.[sS][hH]) exec bash -e "$file" ;;
  *.[dD][uU][mM][pP]) exec pg_restore --exit-on-error --no-owner --no-acl --dbname "$PGDATABASE" "$file" ;;
esac

export LC_ALL=C # a dump can have any encoding
sql() { psql --quiet --set ON_ERROR_STOP=1 --output /dev/null "$@"; }
creates() { grep -aqiE "^ *CREATE +($1) +\"?$2\"?( |;|[[:space:]]*\$)" "$file"; }

# A dump names the owners of its objects and the roles with rights, but doesn't create them.
sed -nE 's/^(ALTER .* OWNER TO|GRANT .* TO|REVOKE .* FROM|ALTER DEFAULT PRIVILEGES .* TO) ("[^"'\'']+"|[a-z_][a-z0-9_]*)( WITH GRANT OPTION)?;[[:space:]]*$/\2/p' "$file" |
  tr -d '"' | sort -u | grep -vxE 'public|current_user|session_user|pg_.*' | while read -r role; do
  creates 'ROLE|USER' "$role" || echo "SELECT format('CREATE ROLE %I', '$role') WHERE to_regrole('\"$role\"') IS NULL \\gexec"
done | sql

# A script may create the database or the user that its application names, and those exist already.
if creates DATABASE "$PGDATABASE" && [ "$PGDATABASE" != postgres ]; then
  tables=$(psql -Atc 'SELECT count(*) FROM pg_stat_user_tables')
  PGDATABASE=postgres
  [ "$tables" != 0 ] || grep -aqi '^ *DROP DATABASE' "$file" || sql --command "DROP DATABASE \"$POSTGRES_DB\""
fi
sed -E "s/^ *CREATE +(ROLE|USER) +(\"?$PGUSER\"?( |;))/ALTER ROLE \\2/I" "$file" | sql --file -
