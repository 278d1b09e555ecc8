"""Speed-ups that a program cannot observe."""
from __future__ import annotations

import contextlib
import importlib
import sys
from typing import Any

from . import quick_heads, quick_requests

# What a library imports only at its first use, which would be once in every life.
_IMPORTED_LATE = {
    "socket": ["encodings.idna"],
    "requests": ["netrc"],
    "asyncio": ["concurrent.futures.thread"],
    "concurrent.futures": ["concurrent.futures.thread"],
    "flask": ["werkzeug.serving", "werkzeug.debug", "colorama"],
    "uvicorn": ["uvicorn.lifespan.on", "uvicorn.protocols.http.auto", "uvicorn.protocols.websockets.auto"],
}
_WARM_UP_ROUNDS = 20


def prepare() -> None:
    """In the fork server, after the program's libraries have been imported."""
    for library, modules in _IMPORTED_LATE.items():
        for name in modules if library in sys.modules else []:
            with contextlib.suppress(Exception):
                importlib.import_module(name)
    if "http.client" in sys.modules:
        quick_heads.install(sys.modules["email.parser"].Parser, sys.modules["http.client"].HTTPMessage)
    if "requests.sessions" in sys.modules:
        _skip_proxy_settings(sys.modules["requests.sessions"])
        # With simplejson installed, the library would encode bodies differently.
        if sys.modules["requests.models"].complexjson.__name__ == "json":
            quick_requests.install(sys.modules["requests"])
    # An unusual version of a library only misses its warm-up.
    for library, warm_up in ("flask", _warm_up_flask), ("requests", _warm_up_requests):
        with contextlib.suppress(Exception):
            if library in sys.modules:
                warm_up(sys.modules[library])


def _skip_proxy_settings(sessions: Any) -> None:
    """For each request, requests reads the system's proxies and .netrc. A simulated machine has neither."""
    sessions.get_environ_proxies = lambda *_, **__: {}
    sessions.get_netrc_auth = lambda *_, **__: None
    sessions.resolve_proxies = lambda request, proxies, trust_env=True: dict(proxies or {})


def _warm_up_flask(flask: Any) -> None:
    """Fills the caches of patterns and specialised bytecode, which every life would otherwise fill again."""
    app = flask.Flask("warm-up")
    app.add_url_rule("/<key>", "echo", lambda key: flask.jsonify(flask.request.json), methods=["POST"])
    client = importlib.import_module("werkzeug.test").Client(app)
    for _ in range(_WARM_UP_ROUNDS):
        client.post("/key", json={"value": 1})


def _warm_up_requests(requests: Any) -> None:
    for _ in range(_WARM_UP_ROUNDS):
        requests.Session().prepare_request(requests.Request("POST", "http://localhost:1/", json={}))
