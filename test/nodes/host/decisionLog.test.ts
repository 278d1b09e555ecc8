import assert from 'node:assert/strict';
import { decisionLog } from '../../../nodes/host/decisionLog.ts';

describe("a node's log of decisions", () => {
  it('prints one line for each, and counts those of a storm', () => {
    const lines: string[] = [];
    let nowMs = 0;
    const log = decisionLog(
      (text) => lines.push(text),
      () => nowMs,
    );
    for (let count = 0; count < 60; count++) log('repaired a\nb');
    nowMs = 1000;
    log('voted');
    assert.deepEqual(lines.slice(49), ['repaired a?b\n', '(10 lines left out)\n', 'voted\n']);
  });
});
