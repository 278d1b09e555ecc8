"""Serves JSON over HTTP, with Flask's development server."""
from typing import Callable

from flask import Flask, request

from cluster import HOST, PORT, Json, Response


def serve(handle: Callable[[str, Json], Response]) -> None:
    """Calls `handle` with the path and body of each request. Never returns."""

    def respond(path: str) -> tuple[Json, int, dict[str, str]]:
        status, body = handle("/" + path, request.get_json(force=True) if request.method == "POST" else {})
        return body, status, {"Location": body["location"]} if "location" in body else {}

    app = Flask(__name__)
    app.add_url_rule("/<path:path>", view_func=respond, methods=["GET", "POST"])
    app.run(HOST, PORT, threaded=True)
