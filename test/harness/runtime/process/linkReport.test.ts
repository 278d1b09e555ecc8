import assert from 'node:assert/strict';
import { linkProbes } from '../../../../harness/runtime/process/linkReport.ts';
import type { LinkTraffic } from '../../../../harness/runtime/process/links/link.ts';
import { nodeId } from '../../../../harness/base/ids.ts';

const quiet: LinkTraffic = {
  from: nodeId(1),
  to: nodeId(2),
  passed: 10,
  held: 0,
  dropped: 0,
  delayed: 0,
  duplicated: 0,
  reset: 0,
};

describe('the link report', () => {
  it('sums the counters of all links', () => {
    const probes = linkProbes([quiet, { ...quiet, dropped: 2, reset: 1 }]);
    assert.deepEqual(
      [probes['messages-passed'], probes['messages-dropped'], probes['connections-reset']],
      [20, 2, 1],
    );
  });
});
