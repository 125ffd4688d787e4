"""grpcio, with the roles `clients` and `middle` of grpc.mjs."""
import json
import os
import sys
from concurrent.futures import ThreadPoolExecutor

import grpc
from serve import serve_clients

RETRY = {
    "maxAttempts": 3,
    "initialBackoff": "0.1s",
    "maxBackoff": "1s",
    "backoffMultiplier": 2,
    "retryableStatusCodes": ["UNAVAILABLE", "RESOURCE_EXHAUSTED"],
}
KEEPALIVE = {
    "grpc.keepalive_time_ms": 1000,
    "grpc.keepalive_timeout_ms": 500,
    "grpc.http2.ping_timeout_ms": 500,
    "grpc.http2.max_pings_without_data": 0,
}


def connect(address, options={}):
    channel = grpc.insecure_channel(address, [("grpc.enable_http_proxy", 0), *options.items()])
    return lambda method, **limits: channel.unary_unary(f"/shop.Items/{method}")(b"item", **limits)


def client(options={}, **limits):
    def create(address):
        call = connect(address, options)
        return lambda: call("Get", **limits)

    return create


def middle():
    call = connect(os.environ["store"])
    methods = {
        "Pass": lambda _, context: call("Pass", timeout=context.time_remaining()),
        "Drop": lambda _, context: call("Drop"),
    }
    handlers = {name: grpc.unary_unary_rpc_method_handler(work) for name, work in methods.items()}
    server = grpc.server(ThreadPoolExecutor(32), [grpc.method_handlers_generic_handler("shop.Items", handlers)])
    server.add_insecure_port(f"127.0.0.1:{os.environ['PORT']}")
    server.start()
    server.wait_for_termination()


if sys.argv[1] == "middle":
    middle()
else:
    config = json.dumps({"methodConfig": [{"name": [{}], "retryPolicy": RETRY}]})
    serve_clients(
        {
            "plain": client(),
            "retrying": client({"grpc.service_config": config}, timeout=2.5),
            "waiting": client(timeout=1.2, wait_for_ready=True),
            "pinging": client(KEEPALIVE),
        }
    )
