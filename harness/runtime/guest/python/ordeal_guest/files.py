"""The program's files. They are real, in the node's own copy of the program's folder (../files.ts)."""
from __future__ import annotations

import os
from typing import Any

from .patching import replace_existing


def install() -> None:
    """In the fork server, before any library is imported."""
    # The copy is thrown away, so waiting for the real disk gains nothing.
    replace_existing(os, fsync=lambda descriptor: None, fdatasync=lambda descriptor: None)


def start(folder: str, settings: Any) -> None:
    """At the start of a life. `settings` comes from `NodeFiles.settings`."""
    os.chdir(folder)
