/** Switches inside a statement: they come where CPython 3.11 has them, and change nothing else. */
import assert from 'node:assert/strict';
import { needs } from '../../../programs.ts';
import { missingPython, printedForReal, pythonWith, simulated, withFiles, type Outcome } from './running.ts';

/** Each adds 1 to `s.n`. Meanwhile, `s.d` grows. */
const racy = [
  's.n = vars(s).get("n") + 1',
  's.n += int("1")',
  's.n += json.loads("1")',
  's.n += one()',
  's.n += (lambda: 1)()',
  's.n += len(*["a"])',
  's.n += [1 for _ in "a"][0]',
  's.n = s.read_with_lock() + 1',
  '{k: v for k, v in s.d.items()}; s.n += 1',
  'all(True for _ in s.d); s.n += 1',
];
const atomic = [
  's.n += 1',
  's.n += len("a")',
  's.n += isinstance(s, type(s))',
  's.n = int("1") + s.n',
  's.n = s.read() + 1',
  '[k for k, _ in list(s.d.items())]; s.n += 1',
  'sorted(s.d.values()), dict(s.d), s.d.copy(); s.n += 1',
  'with s.lock: s.n += int("1")',
];
const updates = [...racy, ...atomic];

/** Prints the index of each update that went wrong. */
const racing = `${updates.map((update, at) => `def update${at}(s):\n    ${update}`).join('\n')}
import contextlib, json, threading, time

class Shared:
    def __init__(self):
        self.n, self.d, self.lock = 0, {}, threading.Lock()
    def read(self):
        return self.n
    def read_with_lock(self):
        with self.lock:
            return self.n

def one():
    return 1

def work(update, s):
    for _ in range(25):
        time.sleep(0.005)
        s.d[len(s.d)] = 0
        with contextlib.suppress(RuntimeError):
            update(s)

for at in range(${updates.length}):
    s = Shared()
    threads = [threading.Thread(target=work, args=(globals()[f"update{at}"], s)) for _ in range(3)]
    [thread.start() for thread in threads]
    [thread.join() for thread in threads]
    if s.n != 75:
        print(at)
`;

const introspecting = `
import asyncio, sys, traceback

class Base:
    def name(self):
        return sys._getframe(1).f_code.co_name

class Child(Base):
    def name(self, *rest, **named):
        return super().name(), self.__hidden(), sorted(locals()), eval("rest")
    def __hidden(self):
        return f"{abs(-1)=}"

def failing():
    yield 1
    raise KeyError

def chained():
    return ("a"
        .upper()
        .index(
            "b"))

def echo():
    return max((yield 1), (yield 2))

async def numbers():
    yield abs(await asyncio.sleep(0, -3))

async def gathered():
    return [str(n) async for n in numbers() for _ in range(2)]

def results():
    yield Child().name(*[1], **{"a": 2})
    yield [last := a + b for a in range(3) for b in range(a) if abs(a)], last
    yield sum(abs(n) for n in range(10_000))
    yield asyncio.run(gathered())
    for run in chained, lambda: [n for n in failing()], lambda: (n for n in 5), lambda: list(echo()):
        try:
            run()
        except Exception as error:
            yield repr(error), [(one.name, one.lineno) for one in traceback.extract_tb(error.__traceback__)]

print(*results(), sep="\\n")
`;

describe('a Python thread inside a statement', function () {
  const command = [pythonWith() ?? 'python3', 'node.py'];
  beforeEach(function () {
    needs(this, missingPython());
  });

  function race(seeds: readonly number[]): Promise<Outcome[]> {
    return withFiles({ 'node.py': racing }, (folder) => simulated({ folder, command }, seeds));
  }

  function brokenIn(outcomes: readonly Outcome[]): readonly string[] {
    for (const { failure } of outcomes) assert.match(failure!.explanation, /exited with code 0/);
    const printed = new Set(outcomes.flatMap(({ stdout }) => stdout.split('\n')));
    return updates.filter((_, at) => printed.has(String(at)));
  }

  it('is interrupted only where CPython can be, and the trace has the line', async () => {
    const outcomes = await race([3, 6]);
    assert.deepEqual(brokenIn(outcomes), racy);
    const overlap = outcomes[0]!.interruptions.find(
      ({ meanwhile, places }) => meanwhile === 'same-assignment' && places.length > 1,
    );
    assert.deepEqual(overlap?.places[0], { file: 'node.py', line: 2, name: 'update0' });
  });

  it('has the results, frames and lines of a real one', () =>
    withFiles({ 'node.py': introspecting }, async (folder) => {
      const [outcome] = await simulated({ folder, command }, [3]);
      assert.equal(outcome!.stdout, await printedForReal({ folder, command }));
    }));
});
