# Loads a seed file into PostgreSQL: SQL, a dump in the custom format, or a shell script.
# Arguments: hosts, ports, user, database, file. ACCOUNTS has those of the part, and sql-seed.mjs sets the other lists.
set -e
unset PGSERVICE PGHOSTADDR PGOPTIONS PGSSLMODE PGCLIENTENCODING
export PGHOST="$1" PGPORT="$2" PGUSER="$3" PGDATABASE="$4" PGTARGETSESSIONATTRS=read-write PSQLRC=/dev/null
export POSTGRES_USER="$3" POSTGRES_DB="$4" # as in the image
file=$5

case "$file" in
  *.[sS][hH]) exec bash -e "$file" ;;
  *.[dD][uU][mM][pP]) exec pg_restore --exit-on-error --no-owner --no-acl --dbname "$PGDATABASE" "$file" ;;
esac

sql() { psql --quiet --set ON_ERROR_STOP=1 --output /dev/null "$@"; }
# For each `line` of $1 that meets the condition $3, runs the statement that the expression $2 gives.
for_each() {
  [ -z "$1" ] || printf '%s\n' "SELECT $2 FROM unnest(string_to_array(:'lines', E'\\n')) line WHERE $3 \\gexec" |
    sql --dbname postgres --set lines="$1"
}
has() { printf '%s\n' "$1" | grep -qxF -e "$2"; }
create_role="format('CREATE ROLE %I', line)"
is_role='line IN (SELECT rolname FROM pg_roles)'
is_database='line IN (SELECT datname FROM pg_database)'

# A dump names the owners of its objects and the roles with rights, but doesn't create them.
for_each "$OLD_USERS" "$create_role" "NOT $is_role"

# A script may create a user or a database that the part has made for a caller. Those make way, and the file is loaded as
# it is. A role gets another name, since it may own objects, and a session can't do that to its own role.
if has "$NEW_USERS" "$PGUSER"; then
  for_each faultline_seed "$create_role || ' LOGIN SUPERUSER'" "NOT $is_role"
  PGUSER=faultline_seed
fi
for_each "$NEW_USERS" "format('ALTER ROLE %I RENAME TO %I', line, 'replaced_' || to_regrole(quote_ident(line))::oid)" "$is_role"
databases=$(printf '%s\n' "$ACCOUNTS" | cut -d' ' -f2 | sort -u)
for database in $databases; do
  if has "$NEW_DATABASES" "$database" && [ "$database" != postgres ] &&
    [ "$(psql --dbname "$database" -Atc 'SELECT count(*) FROM pg_stat_user_tables')" = 0 ]; then
    for_each "$database" "format('DROP DATABASE %I', line)" true
  fi
done
if has "$OWN_DATABASES" "$PGDATABASE"; then PGDATABASE=postgres; fi

sql --file - < "$file"

users=$(printf '%s\n' "$ACCOUNTS" | cut -d' ' -f1 | sort -u)
for_each "$users" "format('ALTER ROLE %I LOGIN SUPERUSER', line)" "$is_role"
for_each "$databases" "format('CREATE DATABASE %I', line)" "NOT $is_database"
