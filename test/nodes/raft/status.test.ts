import assert from 'node:assert/strict';
import { isSameStatus } from '../../../nodes/raft/core.ts';
import type { Status } from '../../../nodes/raft/messages.ts';
import { raft } from '../../../nodes/raft/model.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { nodeId } from '../../../harness/base/ids.ts';

describe('the status of a Raft node', () => {
  it('is the same object until one of its fields changes', () => {
    const core = raft.create({
      self: nodeId(1),
      peers: [],
      options: {},
      bug: null,
      prng: createPrng(1),
      recovered: [],
    });
    const status = core.status();
    assert.equal(core.status(), status);
    for (const name of Object.keys(status)) {
      const other = { ...status, [name]: 'something else' } as unknown as Status;
      assert(!isSameStatus(status, other), name);
    }
    core.step({ kind: 'start' }, { monotonicMs: 0, wallMs: 0 });
    core.step({ kind: 'timeout', timer: 'election' }, { monotonicMs: 1000, wallMs: 1000 });
    assert.equal(core.status().role, 'leader');
  });
});
