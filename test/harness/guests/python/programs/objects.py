"""The simulator gives the program's classes repeatable hashes. Nothing else about them may change."""
import copy
import dataclasses
import enum
import pickle
import threading
import typing
import weakref

from showing import attempt


class Plain:
    pass


class Key(Plain, str):
    pass


class Slotted:
    __slots__ = ()


class Compared(Plain):
    def __eq__(self, other):
        return True


@dataclasses.dataclass(frozen=True)
class Version(Plain):
    number: int


@dataclasses.dataclass
class Record:
    number: int


class Role(str, enum.Enum):
    LEADER = "leader"


class Pair(typing.NamedTuple):
    first: int


class Sized(typing.Protocol):
    def size(self): ...


@typing.runtime_checkable
class Growing(typing.Protocol):
    def append(self, item): ...


plain = Plain()
print(len({plain, plain, Plain(), copy.copy(plain), Slotted(), Slotted()}), vars(plain))
print(Key("a") in {"a"}, Version(1) in {Version(1)}, Role.LEADER in {Role("leader")}, Pair(1) in {(1,)})
print(isinstance([], Growing), isinstance((), Growing))
attempt("compared", lambda: hash(Compared()))
attempt("record", lambda: hash(Record(1)))
attempt("lock", lambda: pickle.dumps(threading.Lock()))
print(pickle.loads(pickle.dumps(Version(2))))
reference = weakref.ref(plain)
del plain
print(reference())


def count_survivors():
    survivors = laps = 0
    latest = Plain()
    while laps < 300:
        earlier, latest = weakref.ref(latest), Plain()
        survivors += earlier() is not None
        laps += 1
    return survivors


print(count_survivors())
print("done")
