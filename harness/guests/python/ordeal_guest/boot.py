"""What precedes the guardian. The interpreter may start twice, so this imports as little as it can."""
import os
import sys
from importlib.machinery import SourceFileLoader

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

ADDR_NO_RANDOMIZE = 0x40000


def main(stage: str, *flags: str) -> None:
    """`stage` is "start", "again" or "compile" (../bytecode.ts). `flags` are those of the interpreter."""
    if stage != "again":
        _keep_bytecode()
    if stage == "compile":
        return
    if stage == "start" and _fix_addresses():
        os.execv(sys.executable, [sys.executable, *flags, sys.argv[0], "again"])
    from . import guardian

    guardian.main()


class _WholeFileLoader(SourceFileLoader):
    """On a full disk, Python's own loader may keep part of a file, which breaks every later import."""

    def set_data(self, path: str, data: "Any", *, _mode: int = 0o644) -> None:
        unfinished = f"{path}.{os.urandom(8).hex()}"
        try:
            os.makedirs(os.path.dirname(path), exist_ok=True)
            descriptor = os.open(unfinished, os.O_WRONLY | os.O_CREAT | os.O_EXCL, _mode & 0o666)
            with open(descriptor, "wb") as file:
                file.write(data)
            os.replace(unfinished, path)
        except OSError:
            if os.path.exists(unfinished):
                os.remove(unfinished)


def _keep_bytecode() -> None:
    """Only for this package. It precedes the second start, whose heap is then the same every time."""
    sys.dont_write_bytecode = False
    for folder, _, names in os.walk(os.path.dirname(__file__)):
        cache = os.path.join(folder, "__pycache__")
        if os.access(cache if os.path.exists(cache) else folder, os.W_OK):
            for name in names:
                if name.endswith(".py"):
                    _WholeFileLoader(name, os.path.join(folder, name)).get_code(name)
    sys.dont_write_bytecode = True


def _fix_addresses() -> bool:
    """Turns off address randomisation for the next start, where Linux allows it, so that `id()` repeats."""
    if sys.platform != "linux":
        return False
    import ctypes

    personality = ctypes.CDLL(None).personality
    before = personality(0xFFFFFFFF)
    return bool(before & ADDR_NO_RANDOMIZE == 0 and personality(before | ADDR_NO_RANDOMIZE) != -1)
