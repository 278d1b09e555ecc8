"""A key-value server on PySyncObj. Reads go through the log.

Needs: apt-get install python3-pysyncobj
Usage: node.py ID PEER_ADDRESSES HOST PORT DATA_DIR. The addresses include this node's.
"""
import json
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from pysyncobj import SyncObj, SyncObjConf, SyncObjConsumer, SyncObjException, replicated

ROLES = "follower", "candidate", "leader"
# Short enough for a test to see snapshots.
ENTRIES_PER_SNAPSHOT = 8

number, address_list, host, port, folder = sys.argv[1:]
addresses = address_list.split(",")
latest_state = None


class Store(SyncObj):
    def __init__(self):
        own = addresses[int(number) - 1]
        settings = SyncObjConf(
            journalFile=f"{folder}/journal",
            fullDumpFile=f"{folder}/dump",
            logCompactionMinEntries=ENTRIES_PER_SNAPSHOT,
            useFork=False,
            appendEntriesUseBatch=False,
            connectionRetryTime=0.3,
            connectionTimeout=1.5,
        )
        super().__init__(own, [other for other in addresses if other != own], settings, consumers=[table])


class Table(SyncObjConsumer):
    """The state machine. It has to be complete before the library's thread loads a snapshot into it."""

    def __init__(self):
        super().__init__()
        self.values = {}

    @replicated
    def execute(self, name, request):
        """Returns the status and the body of the response."""
        value = self.values.get(request["key"])
        if name == "get":
            return 200, {"value": value}
        if name == "cas" and value != request["from"]:
            return 409, {}
        self.values[request["key"]] = request["to" if name == "cas" else "value"]
        return 200, {}


def note_state():
    """Runs in the library's own thread, so that the fields agree. Most of them have no public accessor."""
    global latest_state
    log, vote = store._SyncObj__raftLog[:], store._SyncObj__votedForNodeId
    latest_state = {
        "role": ROLES[store._SyncObj__raftState],
        "term": store._getTerm(),
        "votedFor": vote and addresses.index(vote) + 1,
        "commit": store.raftCommitIndex,
        "logFrom": log[0][1],
        "log": [term for _command, _index, term in log],
    }


class Api(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/state":
            self.respond(200 if latest_state else 503, latest_state)
        elif self.path.startswith("/get/"):
            self.submit("get", {"key": self.path.removeprefix("/get/")})
        else:
            self.respond(404, {})

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path in ("/put", "/cas"):
            self.submit(self.path[1:], json.loads(body))
        else:
            self.respond(404, {})

    def submit(self, name, request):
        try:
            self.respond(*table.execute(name, request, sync=True, timeout=0.9))
        except SyncObjException as error:
            self.respond(503, {"error": str(error.errorCode)})

    def respond(self, status, body):
        text = json.dumps(body).encode()
        self.wfile.write(b"HTTP/1.0 %d \r\nContent-Length: %d\r\n\r\n%s" % (status, len(text), text))


table = Table()
store = Store()
store.addOnTickCallback(note_state)
ThreadingHTTPServer((host, int(port)), Api).serve_forever()
