"""Records that survive a crash, one line of JSON each. Callers hold their own lock."""
import json
import os

from cluster import FOLDER, Json

PATH = os.path.join(FOLDER, "journal")


def load() -> list[Json]:
    with open(PATH, "a+b") as file:
        file.seek(0)
        content = file.read()
        # A crash may have left half a record, which the next one must not continue.
        complete = content[:content.rfind(b"\n") + 1]
        file.truncate(len(complete))
    return [json.loads(line) for line in complete.splitlines()]


def save(record: Json) -> None:
    with open(PATH, "a") as file:
        file.write(json.dumps(record) + "\n")
        file.flush()
        os.fsync(file.fileno())
