"""The program's sources of randomness, all drawn from the seed of its life."""
from __future__ import annotations

import os
import random
import sys
from typing import Any

from . import host
from .patching import replace, replace_existing, when_imported

_entropy = random.Random(0)
# It checks the argument.
_real_urandom = os.urandom
_real_seed = random.Random.seed
# Generators that libraries created in the fork server. Every life would draw the same numbers from them.
_shared: list[random.Random] = []


def _urandom(size: int) -> bytes:
    return _entropy.randbytes(len(_real_urandom(size)))


def _seed(generator: random.Random, a: Any = None, version: int = 2) -> None:
    if a is None and not host.is_connected():
        _shared.append(generator)
    _real_seed(generator, _entropy.getrandbits(128) if a is None else a, version)


def install() -> None:
    replace_existing(os, urandom=_urandom, getrandom=lambda size, flags=0: _urandom(size))
    replace(random.Random, seed=_seed)
    replace(random, _urandom=_urandom, seed=getattr(random, "_inst").seed)
    random.seed()
    when_imported("uuid", _patch_uuid)


def _patch_uuid(uuid: Any) -> None:
    """`uuid1` would ask libuuid for the time, and run programs to find a network card."""
    multicast_bit = 1 << 40
    replace(uuid, _generate_time_safe=None, _GETTERS=[lambda: multicast_bit | _entropy.getrandbits(48)])


def start(seed: int) -> None:
    _real_seed(_entropy, f"entropy {seed}")
    for generator in _shared:
        generator.seed()
    if "numpy.random" in sys.modules:
        sys.modules["numpy.random"].seed(_entropy.getrandbits(32))
