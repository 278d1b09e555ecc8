"""`http` reads every head with the parser for e-mail, which is slow. This reads the plain ones itself."""
from __future__ import annotations

import re
from typing import Any

# Printable ASCII, without folded lines.
_PLAIN_HEAD = re.compile(r"(?:[A-Za-z0-9-]+:[ -~]*\r\n)*\r\n")
_HEADER = re.compile(r"([A-Za-z0-9-]+): *([ -~]*)\r\n")


def install(parser: Any, http_message: Any) -> None:
    """Takes the classes `email.parser.Parser` and `http.client.HTTPMessage`."""
    real, policy = parser.parsestr, parser().policy

    def parsestr(self: Any, text: str, headersonly: bool = False) -> Any:
        if self._class is not http_message or self.policy is not policy or not is_plain(text):
            return real(self, text, headersonly)
        message = http_message()
        message._headers = _HEADER.findall(text)
        message._payload = ""
        return message

    parser.parsestr = parsestr


def is_plain(text: object) -> bool:
    if not isinstance(text, str) or not _PLAIN_HEAD.fullmatch(text):
        return False
    # For these content types, the parser goes on to look for parts.
    lowered = text.lower()
    return "multipart/" not in lowered and "message/" not in lowered
