"""POST /orders/ID places an order, and GET /orders lists them all."""
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from redis import Redis, RedisError

DATABASE = "orders-db.shop.internal"


class Orders(BaseHTTPRequestHandler):
    def do_POST(self):
        self.respond(lambda db: [db.rpush("orders", self.path.removeprefix("/orders/"))])

    def do_GET(self):
        self.respond(lambda db: db.lrange("orders", 0, -1))

    def respond(self, query):
        try:
            # Each request opens a connection, so it looks the name up again.
            with Redis(DATABASE, socket_timeout=1, decode_responses=True) as db:
                status, lines = 200, query(db)
        except RedisError as error:
            self.log_error("%s", error)
            status, lines = 503, [error]
        self.send_response(status)
        self.end_headers()
        self.wfile.write("".join(f"{line}\n" for line in lines).encode())


ThreadingHTTPServer(("0.0.0.0", 80), Orders).serve_forever()
