"""A ticket shop. Each route works when you try it by hand, and each has a bug. The answers are in solution.py."""

import json
import os
from urllib.request import Request, urlopen

import psycopg
from flask import Flask, request

app = Flask(__name__)


def connect():
    return psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)


@app.post("/users")
def create_user():
    sql = """insert into users (email) values (%s)
        on conflict do nothing returning id"""
    with connect() as db:
        user = db.execute(sql, [request.json["email"]]).fetchone()
        if user is None:
            return "", 409
        db.execute("insert into wallets values (%s, 0)", [user[0]])
    return "", 201


@app.post("/shows/<int:show>/reservations")
def reserve(show):
    with connect() as db:
        sql = "select seats from shows where id = %s"
        row = db.execute(sql, [show]).fetchone()
        if row is None or row[0] <= 0:
            return "", 409
        db.execute("update shows set seats = seats - 1 where id = %s", [show])
    return "", 201


@app.post("/payments")
def pay():
    body = json.dumps({"cents": request.json["cents"]}).encode()
    headers = {"Content-Type": "application/json"}
    for _ in range(2):
        try:
            charge = Request("https://payments.example/charges", body, headers)
            with urlopen(charge, timeout=10):
                return "", 201
        except OSError as error:
            app.logger.warning("The charge failed: %s", error)
    return "", 502
