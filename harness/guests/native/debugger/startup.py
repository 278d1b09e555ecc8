"""Runs in gdb: shows the report's time, stops at panics, and keeps breakpoints in libraries."""
import re

import gdb

# Rust's and Go's. By the time that the process exits, the stack of the panic is gone.
# Which name of Rust's resolves depends on the versions of gdb and Rust.
PANIC_FUNCTIONS = [['std::panicking::rust_panic', 'rust_panic'], ['runtime.fatalpanic']]

# Python is not shown a dprintf, so this reads `info breakpoints`. It finds the first address of each.
ENABLED_ROW = re.compile(r'^(\d+) +(?:breakpoint|dprintf) +\w+ +y +(?:<MULTIPLE>.*?^\1\.1 +\S+ +)?(0x\w+)',
                         re.MULTILINE | re.DOTALL)

# By number: the address of each breakpoint that keep_breakpoints has disabled.
awaiting_library = {}


def report_time() -> str:
    return str(gdb.execute('monitor time', to_string=True)).strip()


class Time(gdb.Function):
    """The time on the report's clock, in seconds."""

    def invoke(self) -> float:
        return float(report_time().split()[0])


def prompt(_previous: str) -> str:
    try:
        return f'[{report_time()}] (gdb) '
    except gdb.error:  # The run is over.
        return '(gdb) '


def exists(location: str) -> bool:
    try:
        gdb.decode_line(location)
    except gdb.error:
        return False
    return True


def break_at_panics() -> None:
    for names in PANIC_FUNCTIONS:
        name = next(filter(exists, names), None)
        if name is not None:
            gdb.Breakpoint(name)


def is_mapped(address: str) -> bool:
    try:
        gdb.selected_inferior().read_memory(int(address, 16), 1)
    except gdb.error:
        return False
    return True


def keep_breakpoints(_event: object) -> None:
    """
    After a restart, gdb would disable for good each breakpoint whose library is not loaded yet.
    Addresses are not randomised, so the library comes back to the same place.
    """
    table = gdb.execute('with print address on -- info breakpoints', to_string=True)
    for number, address in ENABLED_ROW.findall(table):
        if not is_mapped(address):
            awaiting_library[number] = address
            gdb.execute(f'disable {number}')
    for number, address in list(awaiting_library.items()):
        if is_mapped(address):
            del awaiting_library[number]
            gdb.execute(f'enable {number}')


gdb.events.new_objfile.connect(keep_breakpoints)
break_at_panics()
Time('time')
gdb.prompt_hook = prompt
