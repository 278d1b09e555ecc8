"""A node's lasting state, as a journal of changes that is replayed at the start."""
import json
import os


class Disk:
    def __init__(self, path):
        self.term = 0
        self.vote = None
        self.log = []
        self.committed = 0
        self.file = open(path, "a+b")
        self.file.seek(0)
        whole = [line for line in self.file if line.endswith(b"\n")]
        self.file.truncate(sum(map(len, whole)))
        for line in whole:
            self.apply(json.loads(line))

    def apply(self, change):
        if "term" in change:
            self.term, self.vote = change["term"], change["vote"]
        if "entries" in change:
            self.log[change["start"]:] = change["entries"]
        if "committed" in change:
            self.committed = change["committed"]

    def record(self, **change):
        self.file.write(json.dumps(change).encode() + b"\n")
        self.file.flush()
        os.fsync(self.file.fileno())
        self.apply(change)

    def term_before(self, position):
        return self.log[position - 1]["term"] if 0 < position <= len(self.log) else 0
