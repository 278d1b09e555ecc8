"""Records that survive a crash, in a file that each change replaces. Callers hold their own lock."""
import copy
import os
import pickle

from cluster import ME, Json

PATH = f"node-{ME}.pickle"

records: list[Json] = []


def load() -> list[Json]:
    if os.path.exists(PATH):
        with open(PATH, "rb") as file:
            records[:] = pickle.load(file)
    return copy.deepcopy(records)


def save(record: Json) -> None:
    records.append(copy.deepcopy(record))
    with open(PATH + ".new", "wb") as file:
        pickle.dump(records, file)
        file.flush()
        os.fsync(file.fileno())
    os.replace(PATH + ".new", PATH)
