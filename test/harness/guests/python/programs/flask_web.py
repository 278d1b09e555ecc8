"""Flask and requests."""
import sys
import threading

import flask
import requests

from showing import attempt, await_port

port = int(sys.argv[1])
url = f"http://127.0.0.1:{port}"
app = flask.Flask(__name__)


@app.post("/echo/<key>")
def echo(key):
    return {"key": key, "body": flask.request.json, "query": flask.request.args, "from": flask.request.remote_addr}


app.add_url_rule("/nested", "nested", lambda: requests.post(f"{url}/echo/inner", json=1).json())
app.add_url_rule("/moved", "moved", lambda: flask.redirect("/chunks"))
app.add_url_rule("/chunks", "chunks", lambda: flask.Response(iter(["a", "b"])))
app.add_url_rule("/broken", "broken", lambda: 1 / 0)
app.add_url_rule("/slow", "slow", threading.Event().wait)

attempt("down", lambda: requests.get(url))
options = {"port": port, "debug": True, "use_reloader": False}
threading.Thread(target=app.run, kwargs=options, daemon=True).start()
await_port(port)
print(requests.post(f"{url}/echo/é", params={"a": "b c"}, json={"value": [1]}).json())
with requests.Session() as session:
    print([session.get(url + path).text for path in ("/nested", "/moved")])
print([requests.get(url + path).status_code for path in ("/missing", "/echo/a", "/broken")])
attempt("slow", lambda: requests.get(f"{url}/slow", timeout=(30, 0.1)))
print("done")
