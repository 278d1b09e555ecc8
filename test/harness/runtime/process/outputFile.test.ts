import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { OutputFile } from '../../../../harness/runtime/process/supervisor/outputFile.ts';
import { errorLineIn } from '../../../../harness/text/errorLine.ts';
import { eventually } from '../../../eventually.ts';

describe('captured output', () => {
  let folder: string;
  beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'ordeal-output-'))));
  afterEach(() => rmSync(folder, { recursive: true }));

  const content = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '');

  it('is limited across all incarnations, while the tail stays current', async () => {
    const path = join(folder, 'stderr.log');
    const first = new PassThrough();
    new OutputFile(first, path, 10);
    first.end('1234567\n');
    await eventually('the first output', () => content(path) === '1234567\n');
    const second = new PassThrough();
    const output = new OutputFile(second, path, 10);
    second.write('abc');
    second.end('def\nthe end\n');
    await eventually('the note', () => content(path).includes('output truncated'));
    assert.equal(content(path), '1234567\nab\n[output truncated after 10 bytes]\n');
    assert.equal(output.tail(), 'abcdef\nthe end');
  });

  it('keeps the last 20 lines', async () => {
    const source = new PassThrough();
    const output = new OutputFile(source, join(folder, 'stderr.log'));
    source.end(Array.from({ length: 30 }, (_, index) => `line ${index + 1}\n`).join(''));
    await eventually('all', () => output.tail().endsWith('line 30'));
    assert.equal(output.tail().split('\n')[0], 'line 11');
  });

  it("keeps the cause of a crash in Go, which all goroutines' stacks follow", async () => {
    const source = new PassThrough();
    const output = new OutputFile(source, join(folder, 'stderr.log'));
    const stack = (id: number) =>
      `\ngoroutine ${id} [running]:\ninternal/runtime/maps.fatal({0x7d3d0e?, 0x0?})\n\t/go/src/runtime/panic.go:1058 +0x18\n`;
    source.write('listening\nfatal error: concurrent map writes\n');
    for (let id = 1; id <= 500; id++) source.write(stack(id));
    source.end();
    await output.closed;
    assert.equal(errorLineIn(output.tail()), 'fatal error: concurrent map writes');
  });

  it('ignores a file that cannot be written', async () => {
    const source = new PassThrough();
    const output = new OutputFile(source, join(folder, 'no', 'such', 'folder'));
    source.write('still read\n');
    await eventually('the tail', () => output.tail() === 'still read');
    source.end();
  });
});
