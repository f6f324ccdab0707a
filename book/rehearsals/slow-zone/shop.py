"""The shop's API.

GET  /health
GET  /cart?items=A,B           Shows a cart, or returns 409 if it has a recalled item
GET  /checkout?items=A,B       The same, on the payment page
POST /orders?id=ID&items=A,B   The same, and then places the order
GET  /orders                   Lists every order's ID
POST /recalls?item=A           Recalls an item
"""

import os
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

import redis

db = redis.Redis(os.environ["REDIS_HOST"], socket_timeout=2, decode_responses=True)


def has_recalled_item(items):
    return any(db.sismember("recalled", item) for item in items)


def route(method, path, query):
    match method, path:
        case "GET", "/health":
            db.ping()
        case ("GET", "/cart" | "/checkout") | ("POST", "/orders"):
            if has_recalled_item(query["items"].split(",")):
                return 409, "An item in this cart has been recalled"
            if method == "POST":
                db.rpush("orders", query["id"])
        case "GET", "/orders":
            return 200, "\n".join(db.lrange("orders", 0, -1))
        case "POST", "/recalls":
            db.sadd("recalled", query["item"])
        case _:
            return 404, "Not found"
    return 200, "OK"


class Handler(BaseHTTPRequestHandler):
    disable_nagle_algorithm = True

    def respond(self):
        started = time.monotonic()
        url = urlsplit(self.path)
        try:
            status, body = route(self.command, url.path, dict(parse_qsl(url.query)))
        except KeyError as error:
            status, body = 400, f"Missing parameter: {error}"
        except redis.RedisError as error:
            status, body = 503, f"Redis: {error}"
            print(body)
        print(f"{self.command} {url.path} {status} {1000 * (time.monotonic() - started):.0f} ms")
        try:
            self.send_response_only(status)
            self.end_headers()
            self.wfile.write(f"{body}\n".encode())
        except ConnectionError:
            print("The client disconnected before the response")

    do_GET = do_POST = respond


ThreadingHTTPServer(("", 8000), Handler).serve_forever()
