import assert from 'node:assert/strict';
import { FileMeter } from '../../../harness/guests/fileLimits.ts';
import { itLong } from '../../depth.ts';
import { needs } from '../../programs.ts';
import { missingFor } from './native/running.ts';
import { missingPython, pythonWith, simulated, withFiles } from './python/running.ts';

const refusal = /^files of more than 1024 MiB each or 2048 MiB in all \(the largest is big\.log\)/;

describe("the limits on a simulated node's files", () => {
  const file = (path: string, mebibytes: number) => ({
    path,
    size: mebibytes * 2 ** 20,
    usedBytes: mebibytes * 2 ** 20,
  });

  it('hold for one file and for their sum', () => {
    const excessOf = (...files: ReturnType<typeof file>[]) =>
      new FileMeter().excessAfter(2 ** 30, () => files);
    assert.equal(excessOf(file('a', 1024), file('b', 1024)), undefined);
    assert.match(excessOf(file('/data/big.log', 1025)) ?? '', refusal);
    assert.match(excessOf(file('a', 700), file('big.log', 800), file('b', 700)) ?? '', refusal);
  });

  const files = {
    'node.js': `const fs = require('fs'); try { fs.writeSync(fs.openSync('big.log', 'w'), 'x', 2 ** 30); } catch {}`,
    'node.py': 'with open("big.log", "wb") as log:\n  log.seek(2 ** 30 - 1)\n  log.write(b"xx")',
    'many.py': [
      'for name, mebibytes in ("big.log", 800), ("a", 700), ("b", 700):',
      '  with open(name, "wb") as log:',
      '    for _ in range(mebibytes): log.write(bytes(2 ** 20)); __import__("time").sleep(0.001)',
      'while True: sum(range(10 ** 6)); __import__("time").sleep(0.01)',
    ].join('\n'),
  };
  const isRefused = (...command: string[]): Promise<void> =>
    withFiles(files, (folder) =>
      assert.rejects(simulated({ folder, command }), { name: 'Unsupported', message: refusal }),
    );

  it('stop JavaScript', () => isRefused('node', 'node.js'));

  it('stop Python', function () {
    needs(this, missingPython());
    return isRefused(pythonWith()!, 'node.py');
  });

  itLong('stop Python that fills several files', function () {
    needs(this, missingPython());
    return isRefused(pythonWith()!, 'many.py');
  });

  it('stop an executable', async function () {
    needs(this, await missingFor());
    return isRefused('truncate', '--size=1025M', '/data/big.log');
  });
});
