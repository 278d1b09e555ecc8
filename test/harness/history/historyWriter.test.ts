import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { HarnessError, UsageError } from '../../../harness/contract/exit.ts';
import { readJsonl } from '../../../harness/history/formats/jsonl.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { HistoryFileError, HistoryWriter } from '../../../harness/history/historyWriter.ts';
import { fromFunction, limit } from '../../../harness/generator/index.ts';
import { AssertionFailed } from '../../../harness/base/assert.ts';
import { eventually } from '../../eventually.ts';
import { simulateGenerator } from '../generator/simulate.ts';

const readsAndWrites = fromFunction(({ prng }) => ({ f: prng.pick(['read', 'write']), value: null }));

const someHistory = (operations: number, seed = 1): readonly Op[] =>
  simulateGenerator(limit(operations, readsAndWrites), {
    seed,
    concurrency: 8,
    outcome: (_dispatch, prng) => ({
      afterMs: 1 + prng.next(),
      value: { text: 'ü\n"{', list: [1, null, true] },
      ...(prng.chance(0.1) ? { type: 'info', error: 'timeout' } : {}),
    }),
  }).history;

const readHistory = (file: string): { history: readonly Op[]; warnings: readonly string[] } => {
  const { history, warnings } = readJsonl(file);
  return { history: [...history.ops()], warnings };
};

const linesOf = (history: readonly Op[]): string => history.map((op) => `${JSON.stringify(op)}\n`).join('');

describe('the history file', () => {
  let folder: string;
  let file: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-history-'));
    file = join(folder, 'history.jsonl');
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  const assertRejected = (text: string, line: number, ...words: string[]): void => {
    writeFileSync(file, text);
    assert.throws(
      () => readHistory(file),
      (error: unknown) => {
        assert.ok(error instanceof HistoryFileError, String(error));
        assert.ok(error instanceof UsageError, 'the CLI reports it as a usage error');
        assert.equal(error.line, line, error.message);
        for (const word of [file, ...words]) assert.ok(error.message.includes(word), error.message);
        return true;
      },
    );
  };

  it('keeps every digit of a 64-bit number, and strings that look like one', () => {
    const numbers = '[9007199254740993,0.10000000000000001,"9007199254740993N",1]';
    const error = '9007199254740993N';
    writeFileSync(
      file,
      `{"process":0,"type":"invoke","f":"read"}\n{"process":0,"type":"ok","f":"read","value":${numbers},"error":"${error}"}\n`,
    );
    const { history } = readHistory(file);
    const copy = join(folder, 'copy.jsonl');
    const writer = new HistoryWriter(copy);
    for (const op of history) writer.append(op);
    writer.close();
    assert.ok(readFileSync(copy, 'utf8').includes(`"value":${numbers},"error":"${error}"`));
    assert.deepEqual(readHistory(copy).history, history);
  });

  it('reads back what was written', () => {
    const history = someHistory(500);
    const writer = new HistoryWriter(file);
    for (const op of history) writer.append(op);
    writer.close();
    assert.deepEqual(readHistory(file), { history, warnings: [] });
  });

  it('is flushed promptly during the run', async () => {
    const [op] = someHistory(1);
    assert.ok(op);
    const writer = new HistoryWriter(file);
    writer.append(op);
    await eventually('the line', () => readFileSync(file, 'utf8') !== '');
    assert.deepEqual(readHistory(file).history, [op]);
    writer.close();
  });

  it('is flushed when the process exits, even on an uncaught error', () => {
    const program = `
      import { HistoryWriter } from ${JSON.stringify(join(import.meta.dirname, '../../../harness/history/historyWriter.ts'))};
      const writer = new HistoryWriter(${JSON.stringify(file)});
      for (let index = 0; index < 3; index++)
        writer.append({ index, timeNs: 0, process: index, type: 'invoke', f: 'read', value: null });
      throw new Error('the harness fails');`;
    const { status } = spawnSync(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', program]);
    assert.notEqual(status, 0);
    assert.equal(readHistory(file).history.length, 3);
  });

  it('writes every byte despite short writes', () => {
    const [op] = someHistory(1);
    assert.ok(op);
    const writer = new HistoryWriter(file, ((fd: number, bytes: Buffer, offset: number) =>
      writeSync(fd, bytes, offset, Math.min(7, bytes.length - offset))) as typeof writeSync);
    writer.append(op);
    writer.close();
    assert.equal(readFileSync(file, 'utf8'), `${JSON.stringify(op)}\n`);
  });

  it('accepts no events after close, and never writes to an existing file', () => {
    const [op] = someHistory(1);
    assert.ok(op);
    const writer = new HistoryWriter(file);
    writer.close();
    assert.throws(() => writer.append(op), AssertionFailed);
    assert.throws(() => new HistoryWriter(file), /EEXIST/);
  });

  it('reports a failed write', () => {
    const [op] = someHistory(1);
    assert.ok(op);
    const writer = new HistoryWriter(file, () => {
      throw new Error('ENOSPC: no space left on device, write');
    });
    writer.append(op);
    assert.throws(
      () => writer.close(),
      (error) =>
        error instanceof HarnessError && error.message.includes(file) && /ENOSPC/.test(error.message),
    );
  });

  it('can be truncated anywhere; only a torn last line is dropped, with a warning', async () => {
    const history = someHistory(20);
    const text = Buffer.from(linesOf(history));
    await fc.assert(
      fc.property(fc.nat(text.length), (length) => {
        writeFileSync(file, text);
        truncateSync(file, length);
        const read = readHistory(file);
        const whole = text.subarray(0, length).toString().split('\n').length - 1;
        const rest = length - (text.subarray(0, length).lastIndexOf('\n') + 1);
        // A cut just before the line feed leaves a complete line.
        const isWhole = text[length] === 10 && rest > 0;
        assert.deepEqual(read.history, history.slice(0, isWhole ? whole + 1 : whole));
        assert.equal(read.warnings.length, rest > 0 && !isWhole ? 1 : 0);
      }),
      { seed: 8, numRuns: 60 },
    );
  });

  it('rejects a corrupt line in the middle, with file, line and what was expected', () => {
    const lines = linesOf(someHistory(5)).split('\n');
    const corrupt = (at: number, line: string): string => lines.with(at, line).join('\n');
    assertRejected(corrupt(2, '{"index":2,'), 3, 'expected one JSON object per line', '{"index":2,');
    assertRejected(corrupt(1, '[]'), 2, 'must be an object');
    assertRejected(
      corrupt(1, '{"index":1,"timeNs":0,"process":-1,"type":"done","f":"read","valeu":1}'),
      2,
      'process must be at least 0; process must be "nemesis"; type',
      'type must be one of ["invoke","ok","fail","info"]',
      "unknown field 'valeu'",
      'Example of a valid event',
    );
    // A last line that ends in a line feed is corrupt, not torn.
    assertRejected(`${lines[0]}\n{"index":1\n`, 2, 'expected one JSON object per line');
    assertRejected(`${lines[0]}\n{"index":1}`, 2, 'invalid event');
  });

  it('rejects lines that are missing or out of order', () => {
    const [first, second, third] = linesOf(someHistory(5)).split('\n');
    assertRejected(`${first}\n${third}\n`, 2, 'expected index 1, found 2');
    assertRejected(`${second}\n${first}\n`, 1, 'expected index 0, found 1');
  });

  it('rejects a completion without an invocation, and a nemesis event that is not info', () => {
    const completion = { index: 0, timeNs: 0, process: 1, type: 'ok', f: 'read', value: null };
    const other = JSON.stringify({ ...completion, process: 2, type: 'invoke' });
    assertRejected(`${other}\n${JSON.stringify({ ...completion, index: 1 })}\n`, 2, 'never invoked');
    assertRejected(`${JSON.stringify({ ...completion, process: 'nemesis' })}\n`, 1, 'must have type info');
  });

  it('reports a file that cannot be read', () => {
    assert.throws(() => readHistory(join(folder, 'none.jsonl')), UsageError);
    assert.throws(() => readHistory(folder), UsageError);
  });

  it('reads an empty file as an empty history', () => {
    writeFileSync(file, '');
    assert.deepEqual(readHistory(file), { history: [], warnings: [] });
  });
});
