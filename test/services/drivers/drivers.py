"""Carries out orders with psycopg, asyncpg, PyMySQL and redis-py. test/integration/tap/drivers.ts describes the orders."""
import asyncio
import contextlib
import sys

import asyncpg
import psycopg
import pymysql
import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

LOGIN = {"host": "127.0.0.1", "user": "app", "password": "faultline"}
wait = asyncio.new_event_loop().run_until_complete


def text_of(rows):
    return ";".join(",".join(map(str, row)) for row in rows)


class Sql:
    def begin(self):
        return self.plain("BEGIN")

    def commit(self):
        return self.plain("COMMIT")

    def rollback(self):
        return self.plain("ROLLBACK")

    def plain(self, sql):
        return self.run(sql)

    def close(self):
        self.connection.close()


class Psycopg(Sql):
    def __init__(self, port):
        self.connection = psycopg.connect(port=port, dbname="app", autocommit=True, **LOGIN)

    def run(self, sql, *values):
        cursor = self.connection.execute(sql, values or None, prepare=bool(values))
        return text_of(cursor.fetchall()) if cursor.description else ""

    def batch(self, sql, *values):
        self.connection.cursor().executemany(sql, [(value,) for value in values])


class Asyncpg(Sql):
    def __init__(self, port):
        self.connection = wait(asyncpg.connect(port=port, database="app", **LOGIN))

    def plain(self, sql):
        if sql.upper().startswith("SELECT"):
            return self.run(sql)
        wait(self.connection.execute(sql))

    def run(self, sql, *values):
        return text_of(wait(self.connection.fetch(sql, *values)))

    def batch(self, sql, *values):
        wait(self.connection.executemany(sql, [(value,) for value in values]))

    def close(self):
        self.connection.terminate()


class PyMysql(Sql):
    def __init__(self, port):
        self.connection = pymysql.connect(port=port, database="app", autocommit=True, ssl_disabled=True, **LOGIN)

    def run(self, sql, *values):
        with self.connection.cursor() as cursor:
            cursor.execute(sql, values or None)
            return text_of(cursor.fetchall())

    def batch(self, sql, *values):
        for value in values:
            self.run(sql, value)


class RedisPy:
    def __init__(self, port, protocol):
        self.client = redis.Redis("127.0.0.1", port, protocol=protocol, decode_responses=True, retry=Retry(NoBackoff(), 0))
        self.client.ping()

    def run(self, command):
        return self.text_of(self.client.execute_command(*command.split(" ")))

    def batch(self, *commands, transaction=False):
        pipeline = self.client.pipeline(transaction=transaction)
        for command in commands:
            pipeline.execute_command(*command.split(" "))
        return self.text_of(pipeline.execute())

    def transaction(self, *commands):
        return self.batch(*commands, transaction=True)

    def hear(self, channel, text):
        with self.client.pubsub() as listener:
            listener.subscribe(channel, "other")
            messages = listener.listen()
            next(messages), next(messages)
            self.client.publish(channel, text)
            heard = next(messages)["data"]
            listener.unsubscribe()
            list(messages)
            return heard

    def close(self):
        self.client.close()

    def text_of(self, value):
        if isinstance(value, (list, tuple)):
            return ",".join(map(self.text_of, value))
        return "OK" if value is True else "" if value is None else str(value)


DRIVERS = {
    "psycopg": Psycopg,
    "asyncpg": Asyncpg,
    "PyMySQL": PyMysql,
    "redis-py": lambda port: RedisPy(port, 3),
    "redis-py-resp2": lambda port: RedisPy(port, 2),
}

connection = None
for line in sys.stdin:
    verb, *fields = line.rstrip("\n").split("\t")
    try:
        if verb == "connect":
            with contextlib.suppress(Exception):  # there may be none, or a broken one
                connection.close()
            connection = DRIVERS[fields[0]](int(fields[1]))
        print("ok", "" if verb == "connect" else getattr(connection, verb)(*fields) or "", flush=True)
    except Exception as error:
        is_of_postgresql = isinstance(error, (psycopg.Error, asyncpg.PostgresError))
        code = is_of_postgresql and error.sqlstate or (error.args or [""])[0]
        print("error", type(error).__name__, *str(code).split(), flush=True)
