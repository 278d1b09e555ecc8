import assert from 'node:assert/strict';
import type { Report, Run } from '../../../harness/contract/runtime.ts';
import { Survivors } from '../../../harness/run/preflight/survivors.ts';
import { nodeId } from '../../../harness/base/ids.ts';

const nodes = [1, 2].map(nodeId);
const exit = (number: number): Report => ({
  kind: 'exited',
  node: nodeId(number),
  why: 'exited with code 7',
});
const response: Report = { kind: 'outcome', id: 0, outcome: { kind: 'answer', status: 200, body: {} } };
const timeout: Report = { kind: 'outcome', id: 0, outcome: { kind: 'timeout' } };

/** The kinds of report that reached the run. */
function forwarded(...reports: readonly Report[]): readonly string[] {
  const kinds: string[] = [];
  const run: Run = {
    on: ({ kind }) => {
      kinds.push(kind);
      return [];
    },
  };
  const survivors = new Survivors(run, nodes);
  reports.forEach((report, at) => survivors.on(report, at));
  return kinds;
}

describe('a run whose nodes exit on their own', () => {
  it('stops when the last node exits, if no client got a response', () => {
    assert.deepEqual(forwarded(exit(1), timeout, exit(2)), ['exited', 'outcome', 'exited', 'interrupt']);
  });

  it('continues while one node is left', () => {
    assert.deepEqual(forwarded(exit(1), exit(1)), ['exited', 'exited']);
  });

  it('continues if a client got a response, since that can be checked', () => {
    assert.deepEqual(forwarded(response, exit(1), exit(2)), ['outcome', 'exited', 'exited']);
  });
});
