import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { messagesIn } from '../../../harness/engine/messageLog.ts';

describe('the message log of a run', () => {
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-messages-'));
  after(() => rmSync(folder, { recursive: true }));

  it('finds messages by time and text, and skips a truncated last line', () => {
    const file = join(folder, 'messages.jsonl');
    const lineAt = (timeNs: number): string =>
      `{"timeNs":${timeNs},"from":"n1","to":"n2","sentNs":1,"fate":"arrived","message":{"body":{"is":${timeNs % 2}}}}`;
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

  it('is undefined if no messages were logged', () => {
    assert.equal(messagesIn(join(folder, 'nothing')), undefined);
  });
});
