"""What the simulator tells this side. The types mirror those in ../protocol.ts."""
from __future__ import annotations

from typing import TypedDict


class Limits(TypedDict):
    startCpuSeconds: float
    stepCpuSeconds: float
    stepWallSeconds: float
    memoryBytes: int
    threads: int
    fileBytes: int
    diskBytes: int


class ServerSettings(TypedDict):
    scratch: str
    folder: str
    subfolder: str
    script: str
    module: str | None
    args: list[str]
    env: dict[str, str]
    limits: Limits


class LifeSettings(TypedDict):
    seed: int
    pid: int
    hostname: str
    cpu: int | None
    preempts: bool
    hasFreeOutput: bool
    tracesLines: bool
    isDebugged: bool
    stepCpuSeconds: float | None
    loopCpuSeconds: float | None
    isRead: dict[str, bool]
    hasMessagesOnStdout: bool
    folder: str
    subfolder: str
    args: list[str]
    env: dict[str, str]
