"""Versions that order the writes to a key."""
from typing import Any

from cluster import ME

# A counter, and the writer's id to break ties.
Version = Any

UNWRITTEN: Version = [0, 0]


def rank(version: Version) -> Any:
    """The newer of two versions has the greater rank."""
    return version


def successor(version: Version) -> Version:
    """A version of this node that is newer than `version`."""
    return [version[0] + 1, ME]
