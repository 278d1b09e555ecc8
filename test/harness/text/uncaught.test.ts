import assert from 'node:assert/strict';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { errorLineIn, lastLinesIn } from '../../../harness/text/errorLine.ts';
import {
  exceptionsIn,
  isNetworkError,
  uncaughtIn,
  uncaughtWarnings,
} from '../../../harness/text/uncaught.ts';

const traceback = (error: string, line = 12): string => `Traceback (most recent call last):
  File "/usr/lib/python3.11/threading.py", line 1038, in _bootstrap_inner
    self.run()
  File "/home/ana/node.py", line ${line}, in beat
    send(peer)
  File "/usr/lib/python3/dist-packages/requests/api.py", line 59, in request
    raise error
${error}
`;
const thread = 'Exception in thread Thread-1 (beat):\n';
const handler = "Exception occurred during processing of request from ('127.0.0.1', 5)\n";
const group = `  + Exception Group Traceback (most recent call last):
  |   File "/home/ana/node.py", line 15, in work
  |     async with asyncio.TaskGroup() as group:
  | ExceptionGroup: unhandled errors in a TaskGroup (1 sub-exception)
  +-+---------------- 1 ----------------
    | Traceback (most recent call last):
    |   File "/home/ana/node.py", line 11, in share
    |     return 1 / left
    | ZeroDivisionError: division by zero
    +------------------------------------
`;

describe('a group of exceptions that ends a node', () => {
  it('is quoted by its member', () => {
    assert.equal(errorLineIn(group), 'ZeroDivisionError: division by zero');
  });
});

describe('what Go printed last', () => {
  it('is not a panic that the program survived', () => {
    const stack = 'goroutine 5 [running]:\nmain.serve()\n\t/app/main.go:9 +0x18\n';
    const printed = `panic: bad request\n\n${stack.repeat(10)}accept: too many open files\n`;
    assert.equal(errorLineIn(lastLinesIn(printed, 20)), 'accept: too many open files');
  });

  it('is the cause of its crash, whatever the calls are named', () => {
    const calls = 'main.onError()\n\t/app/main.go:9 +0x18\n'.repeat(30);
    const printed = `panic: no leader\n\ngoroutine 5 [running]:\n${calls}`;
    assert.equal(errorLineIn(lastLinesIn(printed, 20)), 'panic: no leader');
  });

  it("may be a compiler's error with a second place", () => {
    const error = './main.go:7:6: x redeclared in this block';
    assert.equal(errorLineIn(`# app\n${error}\n\t./main.go:5:6: other declaration of x`), error);
  });
});

describe('the uncaught exceptions in what a node printed', () => {
  const rows: Record<string, readonly [output: string, ...expected: string[]]> = {
    "a Python thread's": [thread + traceback("KeyError: 'x'"), 'KeyError node.py:12'],
    'the member of a group': [thread + group, 'ZeroDivisionError node.py:11'],
    'the last of a chain': [
      `${thread}${traceback('OSError: 1')}\nDuring handling of the above exception, another exception occurred:\n\n${traceback('requests.exceptions.Timeout', 14)}`,
      'Timeout node.py:14',
    ],
    "a task's": [
      `ERROR:asyncio:Task exception was never retrieved\nfuture: <Task finished>\n${traceback('TypeError: a')}`,
      'TypeError node.py:12',
    ],
    "a handler's": [handler + traceback('IndexError: 3'), 'IndexError node.py:12'],
    'one between lines of a log': [
      thread + traceback('KeyError: 1').replace('    self.run()\n', '    self.run()\nINFO: served\n'),
      'KeyError node.py:12',
    ],
    'none for a client that hung up': [handler + traceback('BrokenPipeError: [Errno 32]')],
    'none that the program caught': [traceback('KeyError: 1')],
    'none that is cut short': [thread + traceback('')],
    "a Java thread's": [
      'Exception in thread "pool-1" java.lang.IllegalStateException: no\n\tat java.base/java.util.List.get(List.java:3)\n\tat kv.Node.run(Node.java:40)\n',
      'IllegalStateException Node.java:40',
    ],
    "a Rust thread's": [
      "thread '<unnamed>' panicked at src/raft.rs:7:5:\nthread 'tokio' panicked at 'no', src/log.rs:9:1\n",
      'panic raft.rs:7',
      'panic log.rs:9',
    ],
    "a Go handler's": [
      '2025/01/01 http: panic serving 127.0.0.1:5: no\nnet/http.(*conn).serve.func1()\n\t/go/src/net/http/server.go:1850 +0xbf\npanic({0x1})\n\t/go/src/runtime/panic.go:890 +0x262\nmain.vote()\n\t/app/main.go:31 +0x27\n',
      'panic main.go:31',
    ],
    'none of a main thread': [
      'Exception in thread "main" java.lang.Error\nthread \'main\' panicked at src/main.rs:1:1:\n',
    ],
  };
  for (const [name, [output, ...expected]] of Object.entries(rows))
    it(`are ${name}`, () => {
      assert.deepEqual(
        uncaughtIn(output).map(({ error, place }) => `${error} ${place}`),
        expected,
      );
    });

  it('are listed once for each type and line', () => {
    const output = [traceback('KeyError: 1'), traceback('KeyError: 2'), traceback('KeyError: 1', 20)];
    assert.deepEqual(uncaughtWarnings(uncaughtIn(thread + output.join(thread))).map(inEnglish), [
      'an uncaught KeyError at node.py:12 ended a thread or a callback of a node',
      'an uncaught KeyError at node.py:20 ended a thread or a callback of a node',
    ]);
  });
});

describe('the exceptions that a node printed', () => {
  const read = (output: string): readonly string[] =>
    exceptionsIn(output).map(
      ({ ended = '-', error, place, message }) => `${ended} ${error} ${place} ${message}`,
    );

  it('are each read once, with their message and what they ended', () => {
    const chain = `${traceback('OSError: a')}\nDuring handling of the above exception, another occurred:\n\n`;
    const output = [thread, chain, traceback("KeyError: 'k'"), handler, traceback('TypeError: t', 5)];
    assert.deepEqual(read(output.join('') + traceback('ValueError', 9)), [
      "thread KeyError node.py:12 'k'",
      'request TypeError node.py:5 t',
      '- ValueError node.py:9 ',
    ]);
  });

  it('include those of JavaScript and Go, at the line of the program', () => {
    const javascript = `TypeError: x is not iterable
    at new Map (<anonymous>)
    at merge (file:///home/ana/node.mjs:31:9)
DOMException [TimeoutError]: The operation was aborted
    at node:internal/deps/undici/undici:13510:13
no Error here
`;
    const go = `panic: assignment to entry in nil map

goroutine 7 [running]:
main.merge(...)
\t/home/ana/main.go:44 +0x1d
`;
    assert.deepEqual(read(javascript + go), [
      '- TypeError node.mjs:31 x is not iterable',
      '- TimeoutError  The operation was aborted',
      '- panic main.go:44 assignment to entry in nil map',
    ]);
  });

  it('are of the network only if a call failed', () => {
    assert(isNetworkError({ error: 'TypeError', message: 'fetch failed' }));
    assert(!isNetworkError({ error: 'NameError', message: "name 'timeout' is not defined" }));
  });
});
