"""pika. `GET /NAME` opens a connection to the URL in the variable NAME, and publishes one message."""
import pika
from serve import serve_clients


def publisher(confirms, query=""):
    def publish(url):
        with pika.BlockingConnection(pika.URLParameters(url + query)) as connection:
            channel = connection.channel()
            if confirms:
                channel.confirm_delivery()
            channel.basic_publish("", "items", b"item")

    return lambda url: lambda: publish(url)


serve_clients({"plain": publisher(False), "confirming": publisher(True, "?socket_timeout=1.1")})
