"""A correct submission, on SQLite."""
import sqlite3
from contextlib import closing
from threading import Lock

import course

lock = Lock()


def query(sql, *values):
    with closing(sqlite3.connect(course.DATA / "jobs.db")) as db, db:
        return db.execute(sql, values).fetchone()


def add(body):
    with lock:
        query("insert into jobs values (?)", body["job"])
    return 201, {}


def take(peers):
    with lock:
        if row := query("select rowid, job from jobs order by rowid"):
            query("delete from jobs where rowid = ?", row[0])
            return 200, {"job": row[1]}
    for peer in peers:
        if stolen := course.post(peer, "/steal"):
            return 200, stolen
    return 404, {}


query("create table if not exists jobs (job)")
course.serve({
    "/add": add,
    "/take": lambda _: take(course.PEERS),
    "/steal": lambda _: take([]),
})
