"""server.py with its three bugs fixed."""

import json
import os
from urllib.request import Request, urlopen
from uuid import uuid4

import psycopg
from flask import Flask, request

app = Flask(__name__)


def connect():
    return psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)


@app.post("/users")
def create_user():
    sql = """insert into users (email) values (%s)
        on conflict do nothing returning id"""
    # Both rows commit together, so there's never a user without a wallet.
    with connect() as db, db.transaction():
        user = db.execute(sql, [request.json["email"]]).fetchone()
        if user is None:
            return "", 409
        db.execute("insert into wallets values (%s, 0)", [user[0]])
    return "", 201


@app.post("/shows/<int:show>/reservations")
def reserve(show):
    # The update locks the row, and rechecks its condition once it has the lock.
    sql = "update shows set seats = seats - 1 where id = %s and seats > 0"
    with connect() as db:
        return "", 201 if db.execute(sql, [show]).rowcount == 1 else 409


@app.post("/payments")
def pay():
    body = json.dumps({"cents": request.json["cents"]}).encode()
    headers = {"Content-Type": "application/json"}
    # Both attempts send the same key, so the provider can recognize the retry.
    headers["Idempotency-Key"] = str(uuid4())
    for _ in range(2):
        try:
            charge = Request("https://payments.example/charges", body, headers)
            with urlopen(charge, timeout=10):
                return "", 201
        except OSError as error:
            app.logger.warning("The charge failed: %s", error)
    return "", 502
