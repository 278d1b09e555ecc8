import assert from 'node:assert/strict';
import { allRaces, racesIn } from './races.ts';

function mutantsOf(file: string, lines: readonly string[]): Readonly<Record<string, readonly string[]>> {
  const races = racesIn({ [file]: lines.join('\n') }, 'p');
  return Object.fromEntries(races.map(({ name, sources }) => [name, sources[file]!.split('\n')]));
}

describe('the enumeration of races', () => {
  it('removes a lock in Python, and releases it between statements, never inside one', () => {
    const lines = [
      'lock = threading.Lock()',
      'with self.lock:',
      '    count = max(',
      '        counts)',
      '    total = count + 1',
      'with open(path):',
      '    pass',
    ];
    assert.deepEqual(mutantsOf('node.py', lines), {
      'p-node-2-unlocked': lines.with(1, 'if True:'),
      'p-node-2-split-5': lines.toSpliced(4, 0, '    self.lock.release()', '    self.lock.acquire()'),
    });
  });

  it('lets a section without its lock still notify, and does not split a single statement', () => {
    const lines = ['import threading', 'ready = threading.Condition()', 'with ready:', '    ready.notify()'];
    const { 'p-node-3-unlocked': unlocked, ...others } = mutantsOf('node.py', lines);
    assert.deepEqual(unlocked!.slice(-3), ['ready = LenientCondition()', 'if True:', '    ready.notify()']);
    assert.deepEqual(others, {});
  });

  it('ends a section in Go with its function', () => {
    const body = ['\tmu.Lock()', '\tdefer mu.Unlock()', '\tif n > top {', '\t\ttop = n', '\t}'];
    const lines = ['func raise(n int) {', ...body, '}', 'func main() {', '\traise(1)', '}'];
    assert.deepEqual(mutantsOf('main.go', lines), {
      'p-main-2-unlocked': lines.toSpliced(1, 2),
      'p-main-2-split-5': lines.toSpliced(4, 0, '\t\tmu.Unlock()', '\t\tmu.Lock()'),
    });
  });

  it('refuses a lock in Go whose end it cannot tell', () => {
    assert.throws(() => mutantsOf('main.go', ['\tmu.Lock()', '\tn++', '\tmu.Unlock()']), /defer its release/);
  });

  it("gives each race of the units' programs a name of its own", () => {
    const names = allRaces().map(({ name }) => name);
    assert(names.length > 100);
    assert.equal(new Set(names).size, names.length);
  });
});
