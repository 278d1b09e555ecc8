"""Threads, and what they wait for."""
import contextvars
import multiprocessing.pool
import queue
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor, as_completed, wait

from showing import attempt


def in_thread(action):
    thread = threading.Thread(target=action)
    thread.start()
    thread.join()


go = threading.Event()
thread = threading.Thread(target=go.wait, name="waiter")
print(thread.is_alive(), thread.ident, thread)
attempt("early join", thread.join)
thread.start()
attempt("second start", thread.start)
thread.join(0.01)
print(thread.is_alive(), [one.name for one in threading.enumerate()], threading.active_count())
go.set()
thread.join()
print(thread.is_alive(), threading.current_thread() is threading.main_thread())

lock, reentrant = threading.Lock(), threading.RLock()
attempt("release", lock.release)
with lock, reentrant, reentrant:
    print(lock.locked(), lock.acquire(False), lock.acquire(timeout=0.01))
    in_thread(lambda: print(reentrant.acquire(timeout=0.01)))
    in_thread(lambda: attempt("foreign release", reentrant.release))
attempt("bad timeout", lambda: lock.acquire(False, 1))

condition, items = threading.Condition(), []


def produce():
    with condition:
        items.append(1)
        condition.notify_all()


with condition:
    print(condition.wait(0.01))
    threading.Timer(0.01, produce).start()
    print(condition.wait_for(lambda: items))
cancelled = threading.Timer(30, print, ["never"])
cancelled.start()
cancelled.cancel()

for box in queue.Queue(1), queue.SimpleQueue(), multiprocessing.Queue():
    attempt("empty", lambda: box.get(timeout=0.01))
    threading.Timer(0.01, box.put, ["item"]).start()
    print(box.get())

barrier = threading.Barrier(3)
with ThreadPoolExecutor(3) as pool:
    print(sorted(pool.map(lambda _: barrier.wait(), range(3))))
    futures = [pool.submit(pow, 2, power) for power in range(5)]
    print(sorted(future.result() for future in as_completed(futures)))
    attempt("failure", pool.submit(lambda: 1 / 0).result)
    go.clear()
    print([len(part) for part in wait([futures[0], pool.submit(go.wait)], timeout=0.01)])
    go.set()
with multiprocessing.pool.ThreadPool(2) as other_pool:
    print(other_pool.map(abs, [-1, -2, -3]))


class Counter(threading.local):
    def __init__(self, start):
        self.count = start


counter, variable = Counter(5), contextvars.ContextVar("variable", default="unset")


def count():
    counter.count += 1
    print(counter.count, variable.get())
    variable.set("set")


in_thread(count)
in_thread(count)
print(vars(counter))


class Session(threading.local):
    def __init__(self):
        self.owner = threading.current_thread().name
        time.sleep(0.05)


session, owners = Session(), []
users = [threading.Thread(name=name, target=lambda: owners.append(session.owner)) for name in "ab"]
for user in users:
    user.start()
for user in users:
    user.join()
print(sorted(owners))


class Worker(threading.Thread):
    def __init__(self):
        super().__init__()
        if sys.version_info < (3, 14):
            self._context = "its own"

    def run(self):
        print("subclass")


worker = Worker()
worker.start()
worker.join()
in_thread(lambda: 1 / 0)
threading.excepthook = lambda failure: print("hook", failure.exc_type.__name__)
in_thread(lambda: [][0])


def outlive():
    threading.main_thread().join()
    print("done")


threading.Thread(target=time.sleep, args=[1000], daemon=True).start()
threading.Thread(target=outlive).start()
