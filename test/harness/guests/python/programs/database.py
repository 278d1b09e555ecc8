"""sqlite3 with several threads, and loops that wait by spinning."""
import os
import sqlite3
import tempfile
import threading
import time

folder = tempfile.TemporaryDirectory()
path = os.path.join(folder.name, "test.db")
main = sqlite3.connect(path)
main.execute("CREATE TABLE t (n, at DEFAULT CURRENT_TIMESTAMP)")
holding, may_commit = threading.Event(), threading.Event()


def hold():
    with sqlite3.connect(path) as connection:
        connection.execute("INSERT INTO t (n) VALUES (1)")
        holding.set()
        may_commit.wait()
        time.sleep(0.1)
    try:
        main.execute("SELECT 1")
    except sqlite3.ProgrammingError as error:
        print(str(error).partition(".")[0])


holder = threading.Thread(target=hold)
holder.start()
holding.wait()
try:
    sqlite3.connect(path, timeout=0.01).execute("INSERT INTO t (n) VALUES (2)")
except sqlite3.OperationalError as error:
    print(error)
may_commit.set()
with main:
    main.cursor().executemany("INSERT INTO t (n) VALUES (?)", ([n] for n in (3, 4)))
holder.join()
main.row_factory = sqlite3.Row
print([row["n"] for row in main.execute("SELECT n FROM t")], isinstance(main, sqlite3.Connection))
for moment in "at", "'now'", "datetime()":
    print(abs(int(main.execute(f"SELECT strftime('%s', {moment}) FROM t").fetchone()[0]) - time.time()) < 30)
print(main.execute("SELECT date('2020-01-31', '+1 day'), typeof(random())").fetchone()[:])


class Own(sqlite3.Connection):
    def execute(self, *args):
        return super().execute(*args)


for other in Own(path), sqlite3.Connection(path), sqlite3.connect(path, factory=Own):
    rival = sqlite3.connect(path, check_same_thread=False)
    rival.execute("UPDATE t SET n = n")
    threading.Timer(0.05, rival.commit).start()
    with other:
        print(type(other).__name__, other.execute("UPDATE t SET n = n").rowcount)

reading = threading.Event()


def read():
    rows = sqlite3.connect(path).execute("SELECT n FROM t")
    reading.set()
    time.sleep(0.1)
    rows.fetchall()


threading.Thread(target=read).start()
reading.wait()
main.executescript("PRAGMA busy_timeout = 9000; BEGIN; INSERT INTO t (n) VALUES ('a;b'); COMMIT; -- once;")
main.executescript("""
    CREATE TRIGGER copy AFTER DELETE ON t BEGIN INSERT INTO t (n) VALUES (-old.n); END;;
    DELETE FROM t WHERE n = 1""")
print([row["n"] for row in main.execute("SELECT n FROM t")], main.in_transaction, repr(main.isolation_level))

flags = []
threading.Timer(0.05, flags.append, [True]).start()
while not flags:
    pass
main.close()
folder.cleanup()
print("done")
