/** `check --spec FILE` on histories that were recorded elsewhere. */
import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { parseDrawing } from '../../checkers/notation.ts';
import { check, fileIn, lines, rowOf, stale, valid } from './inProcess.ts';

const cell = `{ init: null, step: (state, { f, value }, output) =>
  f === 'write' ? value : output === 'unknown' || output.value === state ? state : 'inconsistent' }`;

describe('check --spec FILE', () => {
  const folder = temporaryFolder();

  it('checks a history against the spec that the file exports', async () => {
    for (const [name, text] of Object.entries({
      'cell.mjs': `export default ${cell}`,
      'named.mjs': `export const cell = ${cell}`,
    })) {
      const spec = fileIn(folder(), name, text);
      assert.equal((await rowOf(fileIn(folder(), 'valid.jsonl', lines(valid)), '--spec', spec)).valid, true);
      const { exitCode, stdout } = await check(fileIn(folder(), 'stale.jsonl', lines(stale)), '--spec', spec);
      assert.equal(exitCode, 1, stdout);
    }
  });

  it('needs one kind of write to succeed, as the library does', async () => {
    const spec = fileIn(folder(), 'cell.mjs', `export default ${cell}`);
    const verdictOn = async (drawing: string): Promise<unknown> =>
      (await rowOf(fileIn(folder(), 'a.jsonl', lines(parseDrawing(drawing).history)), '--spec', spec)).valid;
    assert.equal(await verdictOn('p0  |- write 1 -|  |- cas [2,3] -x  |- read -> 1 -|'), true);
    assert.equal(await verdictOn('p0  |- write 1 -x  |- cas [2,3] -x  |- read -> null -|'), 'unknown');
  });

  it('counts the whole of a valid order that is too long to keep', async () => {
    const spec = fileIn(folder(), 'cell.mjs', `export default ${cell}`);
    const writes = Array.from({ length: 1200 }, (_, value) => `|- write ${value} -|  `).join('');
    const history = fileIn(folder(), 'a.jsonl', lines(parseDrawing(`p0  ${writes}|- read -> 0 -|`).history));
    assert.match(
      (await check(history, '--spec', spec)).stdout,
      /a valid order before it \(1,200 operations\)/,
    );
  });

  it('rejects a file that exports something else', async () => {
    const history = fileIn(folder(), 'valid.jsonl', lines(valid));
    await assert.rejects(
      check(history, '--spec', fileIn(folder(), 'other.mjs', 'export default 1')),
      /must export a test or a spec/,
    );
  });
});
