/** The budget and the size limits while a file is read. */
import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { checkFile } from '../../../harness/check/checkFile.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { fileIn, lines, valid } from '../cli/check/inProcess.ts';

describe('reading a large file', () => {
  const folder = temporaryFolder();
  const megabytes = (count: number, text: string): Buffer => Buffer.alloc(count * 2 ** 20, text);

  it('stops when the budget runs out, compressed or not', () => {
    const padded = Buffer.concat([Buffer.from(lines(valid)), megabytes(4, '\n')]);
    for (const path of [
      fileIn(folder(), 'a.jsonl', padded),
      fileIn(folder(), 'a.jsonl.gz', gzipSync(padded)),
    ]) {
      let read = 0;
      const { row } = checkFile(path, {
        budget: 1e-9,
        onProgress: (progress) => (read = progress.phase === 'reading' ? progress.bytes : read),
      });
      assert.equal(row.valid, 'unknown');
      assert.match(row.reasons.join(), /reading the file took more than the budget/);
      assert(read < padded.length);
      assert.equal(checkFile(path).row.valid, true);
    }
  });

  it('rejects a gzip file that expands far more than a history does', () => {
    const path = fileIn(
      folder(),
      'a.jsonl.gz',
      Buffer.concat(Array(70).fill(gzipSync(megabytes(1, '\n'))) as Buffer[]),
    );
    assert.throws(() => checkFile(path), /decompresses to more than 64 MB.*gunzip/);
  });

  it('rejects a line that is too long', () => {
    const table = fileIn(
      folder(),
      'a.csv',
      Buffer.concat([Buffer.from('op,start,end\n'), megabytes(33, 'x')]),
    );
    assert.throws(() => checkFile(table), /a\.csv:2: expected lines of at most 16 MB/);
    const events = fileIn(
      folder(),
      'a.jsonl',
      Buffer.concat([Buffer.from(lines(valid)), megabytes(65, 'x')]),
    );
    assert.throws(() => checkFile(events), /a\.jsonl:5: expected lines of at most 64 MB/);
  });
});
