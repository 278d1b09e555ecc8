"""A wrong submission: it logs the jobs that it accepts, but no takes."""
from course import DATA, PEERS, post, serve

log = DATA / "log"
jobs = log.read_text().splitlines() if log.exists() else []


def add(body):
    with log.open("a") as file:
        print(body["job"], file=file)
    jobs.append(body["job"])
    return 201, {}


def pop(_):
    try:
        return 200, {"job": jobs.pop(0)}
    except IndexError:
        return 404, {}


def take(body):
    status, reply = pop(body)
    for peer in PEERS:
        if status == 404 and (other := post(peer, "/pop")):
            return 200, other
    return status, reply


serve({"/add": add, "/take": take, "/pop": pop})
