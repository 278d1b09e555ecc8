"""Starts the fork server. Any Python can parse this file, so that an old one gets a clear message."""
import os
import sys

if sys.hexversion < 0x03090000 or sys.implementation.name != "cpython":
    import json
    import platform

    found = platform.python_implementation() + " " + platform.python_version()
    print(json.dumps({"unsupported": found + " (it needs CPython 3.9 or newer)"}))
else:
    sys.path[0] = os.path.dirname(os.path.abspath(__file__))
    from ordeal_guest import boot

    boot.main(*sys.argv[1:])
