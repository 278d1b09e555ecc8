"""The rule of ../../sockets/retryDelays.ts, for requests that fail before they reach the network."""
from __future__ import annotations

from . import kernel

FREE_ATTEMPTS = 200
PAUSE_US = 5000
DELAY_SECONDS = 0.01

# By destination: the failures in a row, and the time of the last one.
_streaks: dict[str, tuple[int, int]] = {}


def on_failure(destination: str) -> None:
    """Waits if the program retries without a pause."""
    earlier, end_us = _streaks.get(destination, (0, 0))
    attempts = earlier + 1 if kernel.now_us < end_us + PAUSE_US else 1
    if attempts > FREE_ATTEMPTS:
        kernel.sleep(DELAY_SECONDS)
    _streaks[destination] = attempts, kernel.now_us
