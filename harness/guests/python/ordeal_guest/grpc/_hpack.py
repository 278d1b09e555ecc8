"""The header compression of HTTP/2 (RFC 7541). Names and values have one character per byte."""
from __future__ import annotations

from collections import deque
from collections.abc import Iterable

Header = tuple[str, str]

# Appendix A.
_STATIC: list[Header] = [
    (name, value.replace("+", " "))
    for name, _, value in (entry.partition("=") for entry in """
        :authority :method=GET :method=POST :path=/ :path=/index.html :scheme=http :scheme=https :status=200
        :status=204 :status=206 :status=304 :status=400 :status=404 :status=500 accept-charset
        accept-encoding=gzip,+deflate accept-language accept-ranges accept access-control-allow-origin age
        allow authorization cache-control content-disposition content-encoding content-language content-length
        content-location content-range content-type cookie date etag expect expires from host if-match
        if-modified-since if-none-match if-range if-unmodified-since last-modified link location max-forwards
        proxy-authenticate proxy-authorization range referer refresh retry-after server set-cookie
        strict-transport-security transfer-encoding user-agent vary via www-authenticate""".split())
]
# Appendix B: the bytes whose Huffman codes have each length. The code is canonical, so this determines it.
_SYMBOLS = {
    5: "012aceiost",
    6: " %-./3456789=A_bdfghlmnpru",
    7: ":BCDEFGHIJKLMNOPQRSTUVWYjkqvwxyz",
    8: "&*,;XZ",
    10: "!\"()?",
    11: "'+|",
    12: "#>",
    13: "\x00$@[]~",
    14: "^}",
    15: "<`{",
    19: "\\\xc3\xd0",
    20: "\x80\x82\x83\xa2\xb8\xc2\xe0\xe2",
    21: "\x99\xa1\xa7\xac\xb0\xb1\xb3\xd1\xd8\xd9\xe3\xe5\xe6",
    22: "\x81\x84\x85\x86\x88\x92\x9a\x9c\xa0\xa3\xa4\xa9\xaa\xad\xb2\xb5\xb9\xba\xbb\xbd"
        "\xbe\xc4\xc6\xe4\xe8\xe9",
    23: "\x01\x87\x89\x8a\x8b\x8c\x8d\x8f\x93\x95\x96\x97\x98\x9b\x9d\x9e\xa5\xa6\xa8\xae"
        "\xaf\xb4\xb6\xb7\xbc\xbf\xc5\xe7\xef",
    24: "\x09\x8e\x90\x91\x94\x9f\xab\xce\xd7\xe1\xec\xed",
    25: "\xc7\xcf\xea\xeb",
    26: "\xc0\xc1\xc8\xc9\xca\xcd\xd2\xd5\xda\xdb\xee\xf0\xf2\xf3\xff",
    27: "\xcb\xcc\xd3\xd4\xd6\xdd\xde\xdf\xf1\xf4\xf5\xf6\xf7\xf8\xfa\xfb\xfc\xfd\xfe",
    28: "\x02\x03\x04\x05\x06\x07\x08\x0b\x0c\x0e\x0f\x10\x11\x12\x13\x14\x15\x17\x18\x19"
        "\x1a\x1b\x1c\x1d\x1e\x1f\x7f\xdc\xf9",
    30: "\x0a\x0d\x16",
}
# What an entry counts for besides its text (section 4.1).
_ENTRY_OVERHEAD = 32


def encode(headers: Iterable[Header]) -> bytes:
    """Writes literals only, so that the encoder has no state and blocks can be joined."""
    return "".join([f"\0{_literal(name)}{_literal(value)}" for name, value in headers]).encode("latin-1")


def _literal(text: str) -> str:
    if len(text) < 127:
        return chr(len(text)) + text
    prefix, rest = "\x7f", len(text) - 127
    while rest >= 128:
        prefix, rest = prefix + chr(128 | rest & 127), rest >> 7
    return prefix + chr(rest) + text


class Decoder:
    """Decodes the header blocks of one direction of a connection, in order."""

    def __init__(self) -> None:
        self._table: deque[Header] = deque()
        self._size = 0
        self._capacity = 4096

    def decode(self, block: bytes) -> list[Header]:
        """Raises IndexError if the block is malformed."""
        headers: list[Header] = []
        at = 0
        while at < len(block):
            first = block[at]
            if first >= 0x80:
                index, at = _integer(block, at, 0x7F)
                headers.append(self._entry(index))
            elif first >> 5 == 1:
                self._capacity, at = _integer(block, at, 0x1F)
                self._evict()
            else:
                index, at = _integer(block, at, 0x3F if first >= 0x40 else 0x0F)
                name, at = (self._entry(index)[0], at) if index else _text(block, at)
                value, at = _text(block, at)
                headers.append((name, value))
                if first >= 0x40:
                    self._table.appendleft((name, value))
                    self._size += len(name) + len(value) + _ENTRY_OVERHEAD
                    self._evict()
        return headers

    def _entry(self, index: int) -> Header:
        return _STATIC[index - 1] if 0 < index <= len(_STATIC) else self._table[index - 1 - len(_STATIC)]

    def _evict(self) -> None:
        while self._size > self._capacity:
            name, value = self._table.pop()
            self._size -= len(name) + len(value) + _ENTRY_OVERHEAD


def _integer(block: bytes, at: int, mask: int) -> tuple[int, int]:
    value, shift = block[at] & mask, 0
    has_more = value == mask
    while has_more:
        at += 1
        value += (block[at] & 127) << shift
        has_more, shift = block[at] >= 128, shift + 7
    return value, at + 1


def _text(block: bytes, at: int) -> tuple[str, int]:
    length, start = _integer(block, at, 0x7F)
    raw = block[start:start + length]
    return _huffman(raw) if block[at] >= 0x80 else raw.decode("latin-1"), start + length


def _huffman(raw: bytes) -> str:
    text = ""
    # The rank counts from the first code of the current length.
    rank = length = 0
    for byte in raw:
        for shift in range(7, -1, -1):
            rank, length = 2 * rank + (byte >> shift & 1), length + 1
            symbols = _SYMBOLS.get(length, "")
            if rank < len(symbols):
                text, rank, length = text + symbols[rank], 0, 0
            else:
                rank -= len(symbols)
    return text
