"""Clocks agree with each other, and random sources have their usual form."""
import copy
import datetime
import logging
import os
import pickle
import random
import sched
import secrets
import sys
import time
import uuid

from showing import attempt

for clock in time.time, time.monotonic, time.perf_counter, lambda: time.time_ns() / 1e9:
    before = clock()
    time.sleep(0.02)
    print(0.0199 <= clock() - before < 20)
attempt("negative sleep", lambda: time.sleep(-1))
attempt("text sleep", lambda: time.sleep("1"))
end = time.monotonic() + 0.05
while time.monotonic() < end:
    pass

now = datetime.datetime.now()
print(type(now), type(now + datetime.timedelta(1)) is datetime.datetime, abs(now.timestamp() - time.time()) < 20)
print(abs(datetime.datetime.now(tz=datetime.timezone.utc).timestamp() - time.time()) < 20)
print(abs((datetime.date.today() - now.date()).days) <= 1, abs(time.mktime(time.localtime()) - time.time()) < 20)
print(pickle.loads(pickle.dumps(now)) == now == copy.deepcopy(now), abs(int(time.strftime("%Y")) - now.year) <= 1)
# CLOCK_REALTIME_COARSE
print(sys.platform != "linux" or abs(time.clock_gettime(5) - time.time()) < 20)
record = logging.makeLogRecord({})
print(abs(record.created - time.time()) < 20, len(logging.Formatter("%(asctime)s").format(record)))

scheduler = sched.scheduler()
scheduler.enter(0.5, 1, print, ["later"])
scheduler.enter(0.01, 1, print, ["sooner"])
scheduler.run()

print(random.Random(7).random(), random.Random().random() != random.Random().random())
random.seed(3)
print(random.randrange(1000), len(os.urandom(5)), os.urandom(0), len(secrets.token_hex(4)))
print(uuid.uuid4().version, uuid.uuid4() != uuid.uuid4())
print("done")
