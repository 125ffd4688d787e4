"""Carries out orders with pika. test/integration/tap/amqp-drivers.test.ts describes the orders."""
import re
import sys

import pika
from pika import exceptions


class Peer:
    connection = None

    def connect(self, port, mode, password="guest", heartbeat="0"):
        if self.connection and self.connection.is_open:
            self.connection._impl._transport._sock.close()  # as if the process had died
        self.inbox, self.heard, self.connection = [], [], None
        url = f"amqp://guest:{password}@127.0.0.1:{port}/%2F?heartbeat={heartbeat}"
        self.connection = pika.BlockingConnection(pika.URLParameters(url))
        self.connection.add_on_connection_blocked_callback(lambda *_: self.heard.append("blocked"))
        self.connection.add_on_connection_unblocked_callback(lambda *_: self.heard.append("unblocked"))
        self.channel = self.connection.channel()
        if mode == "confirms":
            self.channel.confirm_delivery()
        if mode == "transactions":
            self.channel.tx_select()

    def declare(self, queue):
        self.channel.queue_declare(queue, durable=True)

    def publish(self, exchange, key, body):
        try:
            self.channel.basic_publish(exchange, key, body, pika.BasicProperties(delivery_mode=2), mandatory=True)
        except exceptions.NackError:
            return "nack"
        except exceptions.UnroutableError:
            return "returned"

    def consume(self, queue, how):
        self.channel.basic_qos(prefetch_count=10)
        self.channel.basic_consume(queue, lambda _, *message: self.inbox.append(message), auto_ack=how == "auto")

    def next(self):
        while not self.inbox:
            self.connection.process_data_events(None)
        return self.text_of(*self.inbox.pop(0))

    def get(self, queue):
        message = self.channel.basic_get(queue)
        return self.text_of(*message) if message[0] else "empty"

    def ack(self, how=""):
        self.channel.basic_ack(self.latest, multiple=how == "multiple")

    def nack(self, how=""):
        self.channel.basic_nack(self.latest, requeue=how == "requeue")

    def commit(self):
        self.channel.tx_commit()

    def rollback(self):
        self.channel.tx_rollback()

    def notices(self):
        self.connection.process_data_events(0)
        return ",".join(self.heard)

    def close(self):
        self.connection.close()

    def text_of(self, method, _properties, body):
        self.latest = method.delivery_tag
        return body.decode() + (" again" if method.redelivered else "")


peer = Peer()
for line in sys.stdin:
    _, verb, *fields = line.rstrip("\n").split("\t")
    try:
        result = getattr(peer, verb)(*fields)
    except exceptions.AMQPError as error:
        code = re.search(r"\(([345]\d\d)\)", repr(error))
        result = "closed " + (code[1] if code else "")
    print("ok", result or "", flush=True)
