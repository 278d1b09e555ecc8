"""gevent's own primitives, and the standard library's after `patch_all`."""
from gevent import monkey

monkey.patch_all()

import concurrent.futures
import os
import queue
import signal
import threading
import time

import gevent
import gevent.event
import gevent.lock
import gevent.pool
import gevent.queue
from showing import attempt

attempt("nothing to wait for", gevent.event.Event().wait)


def steps(name, pause):
    for step in range(2):
        print(name, step)
        gevent.sleep(pause)
    return name


print([job.value for job in gevent.joinall([gevent.spawn(steps, name, 0) for name in "abc"])])
print([job.value for job in gevent.joinall([gevent.spawn(steps, "slow", 0.3), gevent.spawn(steps, "fast", 0.05)])])
print(gevent.pool.Pool(2).map(abs, range(-3, 0)), gevent.spawn_later(0.01, str, 1).get())
attempt("failure", gevent.spawn(lambda: 1 / 0).get)
attempt("timeout", lambda: gevent.with_timeout(0.02, time.sleep, 5, timeout_value="late"))
attempt("empty", lambda: gevent.queue.Queue().get(timeout=0.01))
sleeper = gevent.spawn(time.sleep, 60)
gevent.idle()
sleeper.kill()
print(type(sleeper.value).__name__)

semaphore = gevent.lock.Semaphore(0)
gevent.spawn_later(0.02, semaphore.release)
print(semaphore.acquire(blocking=False), semaphore.acquire())

later = gevent.spawn_later(0.05, int)
while not later.ready():
    gevent.sleep(0)
print("time passes while a greenlet spins")

bystander = gevent.spawn(print, "the bystander runs")
monkey.get_original("time", "sleep")(0.05)
print("an unpatched call stops all greenlets")
bystander.join()
print(gevent.get_hub().threadpool.apply(sum, ([1, 2],)))

count = 0
own = threading.local()


def add(name):
    global count
    own.name = name
    for _ in range(200):
        seen = count
        count = seen + 1
    time.sleep(0.01)
    print(own.name, threading.current_thread().name)


adders = [threading.Thread(target=add, args=[name], name=name) for name in "xyz"]
for adder in adders:
    adder.start()
for adder in adders:
    adder.join()
print("no lock is needed", count, threading.active_count(), adders[0].is_alive())

lock = threading.RLock()
with lock:
    print("another greenlet gets the lock", gevent.spawn(lock.acquire, timeout=0.01).get())
items = queue.Queue()
threading.Timer(0.02, items.put, ["from a timer"]).start()
print(items.get())
with concurrent.futures.ThreadPoolExecutor(2) as pool:
    print(list(pool.map(str, range(3))))

caught = gevent.event.Event()
gevent.signal_handler(signal.SIGUSR2, caught.set)
os.kill(os.getpid(), signal.SIGUSR2)
print("signal", caught.wait(5))
signal.signal(signal.SIGALRM, lambda *_: 1 / 0)
signal.setitimer(signal.ITIMER_REAL, 0.05)
attempt("a handler's error", lambda: time.sleep(5))

gevent.spawn_later(30, print, "the exit does not wait for a greenlet")
threading.Timer(0.05, print, ["done"]).start()
