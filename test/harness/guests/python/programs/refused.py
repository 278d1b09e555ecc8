"""Prints each function that the guest refuses in the modules for clocks, threads, sockets and files."""
import importlib
import sys

for name in "time _thread _socket select signal fcntl resource os posix _interpreters".split():
    if name == "_interpreters" and sys.version_info < (3, 13):
        continue
    for member, value in vars(importlib.import_module(name)).items():
        if getattr(getattr(value, "__self__", None), "__qualname__", "").startswith("refusing."):
            print(f"{name} {member}")
