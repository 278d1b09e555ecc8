"""The machine's name, file locks, folders and shared values."""
import fcntl
import multiprocessing
import os
import pathlib
import platform
import shutil
import socket
import tempfile
import threading
import time

from showing import attempt

print(platform.node() == os.uname().nodename == socket.gethostname(), multiprocessing.Value("i", 7).value)

with tempfile.TemporaryDirectory() as folder:
    path = pathlib.Path(folder, "inner", "lock")
    path.parent.mkdir()
    with open(path, "w") as held, open(path) as wanted:
        fcntl.flock(held, fcntl.LOCK_EX)
        attempt("taken", lambda: fcntl.flock(wanted, fcntl.LOCK_EX | fcntl.LOCK_NB))
        waiter = threading.Thread(target=attempt, args=["waited", lambda: fcntl.flock(wanted, fcntl.LOCK_EX)])
        waiter.start()
        time.sleep(0.1)
        print("releasing")
        fcntl.flock(held, fcntl.LOCK_UN)
        waiter.join()
        attempt("region", lambda: fcntl.lockf(held, fcntl.LOCK_EX, 1, 0))
    print([one.name for one in pathlib.Path(folder).rglob("l*")], [rest for _, *rest in os.walk(folder)])
    path.write_text("copied")
    print(pathlib.Path(shutil.copytree(path.parent, f"{folder}/copy"), "lock").read_text())
print(os.path.exists(folder))
os.writev(1, [b"two ", b"parts\n"])
print("done")
