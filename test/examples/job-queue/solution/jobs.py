"""A job is a file at the node that accepted it."""
from threading import Lock

from course import DATA, PEERS, post, serve

lock = Lock()


def waiting():
    return sorted(int(file.stem) for file in DATA.glob("*.job"))


def add(body):
    with lock:
        number = max(waiting(), default=0) + 1
        (DATA / "new").write_text(body["job"])
        (DATA / "new").rename(DATA / f"{number}.job")
    return 201, {}


def take_own(_):
    with lock:
        if not waiting():
            return 404, {}
        file = DATA / f"{waiting()[0]}.job"
        job = file.read_text()
        file.unlink()
    return 200, {"job": job}


def take(body):
    _, found = take_own(body)
    for peer in PEERS:
        found = found or post(peer, "/take-own")
    return (200, found) if found else (404, {})


serve({"/add": add, "/take": take, "/take-own": take_own})
