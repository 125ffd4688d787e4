"""The HTTP server of the Python services in this folder."""
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def serve_clients(clients):
    """Serves each client whose name is a variable. It is created with the value of that variable."""
    serve({name: create(os.environ[name]) for name, create in clients.items() if name in os.environ})


def serve(routes):
    """Serves `/NAME` with `routes[NAME]`: 200, or 502 if that raises. Any other path gets a 200."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self):
            status = 200
            try:
                routes.get(self.path[1:], lambda: None)()
            except Exception:
                status = 502
            self.send_response(status)
            self.send_header("Content-Length", "0")
            self.end_headers()

        def log_message(self, *_):
            pass

    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
