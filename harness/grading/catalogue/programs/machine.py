"""The key-value store that a replicated log drives."""
from cluster import NOT_FOUND, SUCCESS, Json, Response

NO_OP: Json = {"op": "none"}


def is_command(path: str) -> bool:
    return path.startswith("/get/") or path in ("/put", "/cas")


def command_of(path: str, body: Json) -> Json:
    if path.startswith("/get/"):
        return {"op": "get", "key": path.removeprefix("/get/")}
    return {**body, "op": path.removeprefix("/")}


def execute(values: Json, command: Json) -> Response:
    if command["op"] == "get":
        return (200, {"value": values[command["key"]]}) if command["key"] in values else NOT_FOUND
    if command["op"] == "put":
        values[command["key"]] = command["value"]
    if command["op"] == "cas":
        if values.get(command["key"]) != command["from"]:
            return 409, {"error": "value does not match"}
        values[command["key"]] = command["to"]
    return SUCCESS
