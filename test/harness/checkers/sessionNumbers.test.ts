import assert from 'node:assert/strict';
import { sessionNumbers } from '../../../harness/checkers/sessionNumbers.ts';
import { History } from '../../../harness/history/columns/history.ts';
import type { Op, OpType } from '../../../harness/contract/event.ts';

/** The session numbers of sequential operations, each given as a process and a completion type. */
function sessionsOf(...operations: readonly [process: number, type: OpType][]): readonly number[] {
  const events = operations.flatMap(([process, type]) => [
    [process, 'invoke'] as const,
    [process, type] as const,
  ]);
  const history = History.of(
    events.map(([process, type], index): Op => ({
      index,
      timeNs: index,
      process,
      type,
      f: 'write',
      value: 1,
    })),
  );
  return [...sessionNumbers(history, Int32Array.from(operations.keys())).session];
}

describe('sessions', () => {
  it('follow processes, but an open operation gets its own if its process continues', () => {
    assert.deepEqual(sessionsOf([7, 'ok'], [3, 'ok'], [7, 'ok']), [0, 1, 0]);
    assert.deepEqual(sessionsOf([7, 'ok'], [7, 'info']), [0, 0], 'the process does not continue');
    assert.deepEqual(sessionsOf([7, 'ok'], [7, 'info'], [3, 'ok'], [7, 'ok']), [0, 2, 1, 0]);
    assert.deepEqual(sessionsOf([7, 'info'], [7, 'info'], [7, 'info']), [2, 1, 0]);
  });
});
