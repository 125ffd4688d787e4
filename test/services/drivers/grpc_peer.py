"""A gRPC server and client with grpcio. test/integration/tap/grpc.test.ts describes the orders and the messages."""
import sys
from concurrent.futures import ThreadPoolExecutor

import grpc

SERVICE = "shop.v1.Shop"
CODES = {code.value[0]: code for code in grpc.StatusCode}


def reply(message, context):
    verb, _, number = message.partition(b"=")
    if verb == b"fail":
        context.abort(CODES[int(number)], "failed")
    return bytes(int(number)) if verb == b"get" else message


def serve():
    unary = grpc.unary_unary_rpc_method_handler(reply)
    chat = grpc.stream_stream_rpc_method_handler(lambda messages, context: (reply(one, context) for one in messages))
    handler = grpc.method_handlers_generic_handler(SERVICE, {"Pay": unary, "Look": unary, "Chat": chat})
    server = grpc.server(ThreadPoolExecutor(16), handlers=[handler])
    port = server.add_insecure_port("127.0.0.1:0")
    server.start()
    return server, port


def call(channel, text):
    method, deadline_ms, *words = text.split(" ")
    messages = [b"x" * int(word[4:]) if word.startswith("put=") else word.encode() for word in words]
    path, timeout = f"/{SERVICE}/{method}", int(deadline_ms) / 1000
    try:
        if method == "Chat":
            return f"0:{sum(map(len, channel.stream_stream(path)(iter(messages), timeout)))}"
        return f"0:{len(channel.unary_unary(path)(messages[0], timeout))}"
    except grpc.RpcError as error:
        return str(error.code().value[0])


servers, channel, callers = [], None, ThreadPoolExecutor(16)
for line in sys.stdin:
    _, verb, *fields = line.rstrip("\n").split("\t")
    text = ""
    if verb == "serve":
        server, text = serve()
        servers.append(server)
    elif verb == "connect":
        if channel:
            channel.close()
        options = [("grpc.service_config", fields[1]), ("grpc.enable_http_proxy", 0)]
        channel = grpc.insecure_channel(f"127.0.0.1:{fields[0]}", options)
    else:
        text = " ".join(callers.map(lambda one: call(channel, one), fields))
    print("ok", text, flush=True)
