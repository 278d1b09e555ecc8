import assert from 'node:assert/strict';
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { NodeOutput } from '../../../harness/engine/nodeOutput.ts';

describe('node output', () => {
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-printed-'));
    mkdirSync(join(folder, 'n1'));
    writeFileSync(join(folder, 'supervisor.log'), 'no node\n');
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  const print = (text: string): void => appendFileSync(join(folder, 'n1', 'stdout.log'), text);

  it('lists an exception that ended a thread, however much followed it', () => {
    const report =
      'Exception in thread T:\nTraceback (most recent call last):\n  File "node.py", line 3, in f\nKeyError: 1\n';
    writeFileSync(join(folder, 'n1', 'stderr.log'), report + 'served\n'.repeat(20_000));
    assert.match(
      new NodeOutput(folder).exceptionWarnings().map(inEnglish).join(),
      /^an uncaught KeyError at node.py:3 /,
    );
  });

  it('returns the lines printed up to a given time', () => {
    const printed = new NodeOutput(folder);
    printed.note(0);
    print('one\ntwo\n');
    printed.note(1e9);
    print('three\n');
    printed.note(2e9);
    assert.deepEqual(printed.by('n1', 1.2e9), { stdout: ['one', 'two'], stderr: [] });
    assert.deepEqual(printed.by('n1', 3e9), { stdout: ['one', 'two', 'three'], stderr: [] });
    assert.equal(printed.by('n1', 0), undefined, 'nothing yet');
    assert.equal(printed.by('n2', 3e9), undefined, 'no such node');
  });

  it('returns only the last lines, and never a partial one', () => {
    const printed = new NodeOutput(folder);
    print(Array.from({ length: 5_000 }, (_, at) => `line ${at}\n`).join(''));
    printed.note(0);
    const lines = printed.by('n1', 0)?.stdout ?? [];
    assert.deepEqual([lines.length, lines[0], lines.at(-1)], [20, 'line 4980', 'line 4999']);
    print(`${'x'.repeat(100_000)}\nlast\n`);
    printed.note(1e9);
    assert.deepEqual(printed.by('n1', 1e9)?.stdout, ['last']);
  });

  it('returns nothing if the folder is missing', () => {
    const printed = new NodeOutput(join(folder, 'gone'));
    printed.note(0);
    assert.equal(printed.by('n1', 0), undefined);
  });
});
