// Carries out orders with pgx and go-sql-driver. test/integration/tap/drivers.ts describes the orders.
package main

import (
	"bufio"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"
)

var (
	ctx        = context.Background()
	isPgx      bool
	pool       *sql.DB
	connection *sql.Conn
	prepared   map[string]*sql.Stmt
)

func main() {
	mysql.SetLogger(&mysql.NopLogger{})
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 1<<26)
	for lines.Scan() {
		fields := strings.Split(lines.Text(), "\t")
		text, err := carryOut(fields[0], fields[1:])
		var ofPostgres *pgconn.PgError
		var ofMysql *mysql.MySQLError
		switch {
		case err == nil:
			fmt.Println("ok", text)
		case errors.As(err, &ofPostgres):
			fmt.Println("error PgError", ofPostgres.Code)
		case errors.As(err, &ofMysql):
			fmt.Println("error MySQLError", ofMysql.Number)
		default:
			fmt.Printf("error other %q\n", err)
		}
	}
}

func carryOut(verb string, fields []string) (string, error) {
	switch verb {
	case "amqp":
		return carryOutAmqp(fields[0], fields[1:])
	case "amqp1":
		return carryOutAmqp1(fields[0], fields[1:])
	case "grpc":
		return carryOutGrpc(fields[0], fields[1:])
	case "connect":
		return "", connect(fields[0], fields[1])
	case "begin", "commit", "rollback":
		_, err := connection.ExecContext(ctx, strings.ToUpper(verb))
		return "", err
	case "plain":
		return textOf(connection.QueryContext(ctx, fields[0]))
	case "batch":
		return "", batch(fields[0], fields[1:])
	}
	return run(fields[0], fields[1:]...)
}

func connect(driver, port string) (err error) {
	if connection != nil {
		connection.Close()
		pool.Close()
	}
	isPgx, prepared = driver == "pgx", map[string]*sql.Stmt{}
	if isPgx {
		pool, _ = sql.Open("pgx", "postgres://app:faultline@127.0.0.1:"+port+"/app")
	} else {
		pool, _ = sql.Open("mysql", "app:faultline@tcp(127.0.0.1:"+port+")/app")
	}
	connection, err = pool.Conn(ctx)
	return err
}

func run(text string, values ...string) (string, error) {
	if prepared[text] == nil {
		statement, err := connection.PrepareContext(ctx, text)
		if err != nil {
			return "", err
		}
		prepared[text] = statement
	}
	arguments := []any{}
	for _, value := range values {
		arguments = append(arguments, value)
	}
	return textOf(prepared[text].QueryContext(ctx, arguments...))
}

func batch(text string, values []string) error {
	if isPgx {
		pipeline := &pgx.Batch{}
		for _, value := range values {
			pipeline.Queue(text, value)
		}
		return connection.Raw(func(raw any) error { return raw.(*stdlib.Conn).Conn().SendBatch(ctx, pipeline).Close() })
	}
	for _, value := range values {
		if _, err := run(text, value); err != nil {
			return err
		}
	}
	return nil
}

func textOf(rows *sql.Rows, err error) (string, error) {
	if err != nil {
		return "", err
	}
	defer rows.Close()
	columns, _ := rows.Columns()
	all := []string{}
	for rows.Next() {
		row, places := make([]string, len(columns)), []any{}
		for at := range row {
			places = append(places, &row[at])
		}
		if err := rows.Scan(places...); err != nil {
			return "", err
		}
		all = append(all, strings.Join(row, ","))
	}
	return strings.Join(all, ";"), rows.Err()
}
