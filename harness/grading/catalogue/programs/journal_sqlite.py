"""Records that survive a crash, in SQLite. Callers hold their own lock."""
import json
import os
import sqlite3

from cluster import FOLDER, Json

database = sqlite3.connect(os.path.join(FOLDER, "journal.db"), check_same_thread=False)
database.execute("PRAGMA journal_mode = WAL")
database.execute("CREATE TABLE IF NOT EXISTS records (body TEXT)")


def load() -> list[Json]:
    return [json.loads(body) for (body,) in database.execute("SELECT body FROM records ORDER BY rowid")]


def save(record: Json) -> None:
    with database:
        database.execute("INSERT INTO records VALUES (?)", [json.dumps(record)])
