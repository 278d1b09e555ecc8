/** Compares the recorder and the rule `logged` with a search of the files' lines. */
import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import { createPrng, type Prng } from '../../../../harness/base/prng.ts';
import { firstBroken } from '../../../../harness/checkers/promises/index.ts';
import { LogRecorder } from '../../../../harness/checkers/promises/logRule.ts';
import { historyOf, members, read, write, type Part } from './timedHistory.ts';

interface Write {
  readonly key: string;
  readonly value: number;
  readonly isAcknowledged: boolean;
}

/** A write, or text that stands for none. */
type Line = Write | string;

const [leader, follower] = [nodeId(1), nodeId(2)];
const strayLines = ['', '# started', '{"a": 1', '{"entry": {"a": 1}}', '{"a": 99}', '[1]', 'null'];

function textOf(lines: readonly Line[]): string {
  return lines
    .map((line, at) => (typeof line === 'string' ? line : `{"_seq": ${at}, "${line.key}": ${line.value}}\r`))
    .join('\n');
}

/** With a line or two removed, moved, repeated or added. */
function disturbed(original: readonly Line[], prng: Prng): readonly Line[] {
  const lines = [...original];
  for (let left = prng.int(0, 3); left > 0 && lines.length > 0; left--) {
    const at = prng.int(0, lines.length);
    const change = prng.pick(['remove', 'move', 'repeat', 'add']);
    const line = change === 'add' ? prng.pick(strayLines) : lines[at]!;
    if (change === 'remove' || change === 'move') lines.splice(at, 1);
    if (change !== 'remove') lines.splice(prng.int(0, lines.length + 1), 0, line);
  }
  return lines;
}

function isPlainlyBroken(
  writes: readonly Write[],
  original: readonly Line[],
  copy: readonly Line[],
): boolean {
  const isBefore = (lines: readonly Line[], one: Write, other: Write): boolean =>
    lines.includes(one) && lines.includes(other) && !lines.slice(lines.indexOf(other)).includes(one);
  const acknowledged = writes.filter(({ isAcknowledged }) => isAcknowledged);
  return acknowledged.some(
    (one) =>
      (original.includes(one) && !copy.includes(one)) ||
      acknowledged.some((other) => isBefore(original, one, other) && isBefore(copy, other, one)),
  );
}

/** The follower is read once before its deadline, with an empty log, and then for each key. */
function isBroken(writes: readonly Write[], original: readonly Line[], copy: readonly Line[]): boolean {
  const parts: Part[] = writes.map(({ key, value, isAcknowledged }, at) =>
    write(at, leader, value, { key, ...(!isAcknowledged && { fails: true }) }),
  );
  const recorder = new LogRecorder();
  for (const op of historyOf(parts)) recorder.observe(op);
  const look = (at: number, key: string, lines: readonly Line[]): Part => {
    const logs = recorder.changes([leader, follower], (node) => textOf(node === leader ? original : lines));
    return read(at, follower, null, { key, logs });
  };
  parts.push(look(10, 'a', []), look(30, 'a', copy), look(31, 'b', copy));
  const promises = [{ rule: 'logged', seconds: 12, item: 'item' } as const];
  const statement = { data: 'log', deadlines: [], patience: 1, promises } as const;
  return firstBroken(historyOf(parts), statement, { members, options: {} }) !== undefined;
}

describe('the log files of a run', () => {
  it('break the promise exactly if an acknowledged write is missing or out of order', () => {
    const verdicts = Array.from({ length: 300 }, (_, seed) => {
      const prng = createPrng(`logs/${seed}`);
      const writes = Array.from({ length: prng.int(1, 7) }, (__, at) => ({
        key: prng.pick(['a', 'b']),
        value: at + 1,
        isAcknowledged: prng.chance(0.8),
      }));
      const original = disturbed(writes, prng);
      const copy = disturbed(original, prng);
      const expected = isPlainlyBroken(writes, original, copy);
      assert.equal(isBroken(writes, original, copy), expected, `seed ${seed}`);
      return expected;
    });
    assert(verdicts.filter(Boolean).length > 40 && verdicts.filter((each) => !each).length > 40);
  });

  it('add at most two numbers for each write to the history, and none while they do not change', () => {
    const recorder = new LogRecorder();
    for (const op of historyOf([write(1, leader, 1)])) recorder.observe(op);
    const changes = () => recorder.changes([leader], () => '{"k": 1}\n'.repeat(1000));
    assert.deepEqual([changes(), changes()], [{ n1: [0, 0] }, {}]);
  });
});
