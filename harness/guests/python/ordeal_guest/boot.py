"""What precedes the guardian. The interpreter may start twice, so this imports as little as it can."""
import os
import sys
from importlib.machinery import SourceFileLoader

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


def _keep_bytecode() -> None:
    """Only for this package. It precedes the second start, whose heap is then the same every time."""
    sys.dont_write_bytecode = False
    for folder, _, names in os.walk(os.path.dirname(__file__)):
        cache = os.path.join(folder, "__pycache__")
        if os.access(cache if os.path.exists(cache) else folder, os.W_OK):
            for name in names:
                if name.endswith(".py"):
                    SourceFileLoader(name, os.path.join(folder, name)).get_code(name)
    sys.dont_write_bytecode = True


def _fix_addresses() -> bool:
    """Turns off address randomisation for the next start, where Linux allows it, so that `id()` repeats."""
    if sys.platform != "linux":
        return False
    import ctypes

    personality = ctypes.CDLL(None).personality
    before = personality(0xFFFFFFFF)
    return bool(before & ADDR_NO_RANDOMIZE == 0 and personality(before | ADDR_NO_RANDOMIZE) != -1)
