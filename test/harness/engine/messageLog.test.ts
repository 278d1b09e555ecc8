import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { messagesIn } from '../../../harness/engine/messageLog.ts';
import { RunFolder } from '../../../harness/store/runFolder.ts';

const lineAt = (timeNs: number): string =>
  `{"timeNs":${timeNs},"from":"n1","to":"n2","sentNs":1,"fate":"arrived","message":{"body":{"is":${timeNs % 2}}}}`;

describe('the message log of a run', () => {
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-messages-'));
  after(() => rmSync(folder, { recursive: true }));

  it('finds messages by time and text, and skips a truncated last line', () => {
    const file = join(folder, 'messages.jsonl');
    writeFileSync(file, `${[1, 2, 3, 4, 5].map(lineAt).join('\n')}\n${lineAt(6).slice(0, 40)}`);
    const find = messagesIn(file);
    const times = (isWanted: (line: string) => boolean): number[] | undefined =>
      find?.(2, 9, isWanted).map(({ timeNs }) => timeNs);
    assert.deepEqual(
      times(() => true),
      [2, 3, 4, 5],
    );
    assert.deepEqual(
      times((line) => line.includes('"is":1')),
      [3, 5],
    );
  });

  it('skips damaged lines', () => {
    const file = join(folder, 'damaged.jsonl');
    writeFileSync(file, `{"timeNs":1,"from":7}\n{"timeNs":2,"fr\nnull\n${lineAt(3)}\n`);
    assert.deepEqual(
      messagesIn(file)?.(0, 9, () => true),
      [JSON.parse(lineAt(3))],
    );
  });

  it('is complete only within a recorded span, and only if a search returns all of it', () => {
    const run = new RunFolder(mkdtempSync(join(folder, 'run-')));
    const lines = Array.from({ length: 25_000 }, (_, at) => `${lineAt(at)}\n`).join('');
    run.writeMessages(lines, {
      complete: [
        { fromNs: 0, toNs: 9 },
        { fromNs: 11, toNs: 30_000 },
      ],
    });
    const isComplete = (fromNs: number, toNs: number): boolean | undefined =>
      messagesIn(run.paths.messages)?.isComplete?.(fromNs, toNs);
    assert.deepEqual([isComplete(0, 9), isComplete(20_000, 30_000)], [true, true]);
    assert.deepEqual([isComplete(5, 15), isComplete(11, 30_000)], [false, false]);
    writeFileSync(run.paths.coverage, '{"complete":7}');
    assert.equal(isComplete(0, 9), false);
  });

  it('is undefined if no messages were logged', () => {
    assert.equal(messagesIn(join(folder, 'nothing')), undefined);
  });
});
