"""Runs in gdb: puts the report's time into the prompt and into $time(), and stops at panics."""
import gdb

# Rust's and Go's. By the time that the process exits, the stack of the panic is gone.
PANIC_FUNCTIONS = ['rust_panic', 'runtime.fatalpanic']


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


def break_at_panics() -> None:
    for name in PANIC_FUNCTIONS:
        try:
            gdb.decode_line(name)
        except gdb.error:  # The program is in another language.
            continue
        gdb.Breakpoint(name)


break_at_panics()
Time('time')
gdb.prompt_hook = prompt
