"""Standard streams, signals and the end of a process."""
import atexit
import os
import platform
import signal
import sys
import threading
import time

from showing import attempt

print(__name__, os.path.basename(sys.argv[0]), len(sys.argv), os.path.basename(__file__))
print(bool(platform.platform()))
print(input("prompt: "), sys.stdin.readline(), list(sys.stdin))
attempt("input", input)
attempt("own process", lambda: os.kill(os.getpid(), 0))
# Beyond the largest id that Linux gives.
attempt("dead process", lambda: os.kill(5_000_000, 0))
print(sys.stdin.isatty(), sys.stdout.fileno(), sys.stdin.buffer.read())
sys.stdout.buffer.write("bytes é\n".encode())
os.write(1, b"descriptor\n")
with open(os.dup(1), "w") as duplicate:
    duplicate.write("duplicate\n")

reader, writer = os.pipe()
threading.Timer(0.01, lambda: (os.write(writer, b"piped"), os.close(writer))).start()
with os.fdopen(reader) as pipe:
    print(pipe.read())


def expire(number, frame):
    raise TimeoutError


print(signal.signal(signal.SIGALRM, expire) == signal.SIG_DFL, signal.getsignal(signal.SIGALRM) is expire)
signal.setitimer(signal.ITIMER_REAL, 0.5)
attempt("interrupted sleep", lambda: time.sleep(30))
thread = threading.Thread(target=attempt, args=["handler", lambda: signal.signal(signal.SIGTERM, expire)])
thread.start()
thread.join()
try:
    signal.raise_signal(signal.SIGINT)
    time.sleep(30)
except KeyboardInterrupt:
    print("interrupted")


def leave(number, frame):
    print(signal.Signals(number).name, threading.current_thread().name)
    sys.exit(0)


signal.signal(signal.SIGTERM, leave)
atexit.register(print, "done")
try:
    threading.Timer(0.01, os.kill, [os.getpid(), signal.SIGTERM]).start()
    while True:
        time.sleep(0.05)
finally:
    print("unwound")
