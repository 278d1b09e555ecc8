"""This node's place in the cluster. Usage: node.py ID HOST PORT FOLDER ID=URL,ID=URL"""
import sys
from typing import Any

Json = dict[str, Any]
# An HTTP status and a body.
Response = tuple[int, Json]

ME = int(sys.argv[1])
HOST = sys.argv[2]
PORT = int(sys.argv[3])
FOLDER = sys.argv[4]
# The URL of every other node, by its id.
PEERS = {int(peer.split("=")[0]): peer.split("=")[1] for peer in sys.argv[5].split(",") if peer}
SIZE = len(PEERS) + 1
MAJORITY = SIZE // 2 + 1

SUCCESS: Response = (200, {"status": "success"})
NOT_FOUND: Response = (404, {"error": "not found"})
NO_ROUTE: Response = (404, {"error": "no such route"})
# The request may still take effect.
TIMEOUT: Response = (504, {"error": "timeout"})
