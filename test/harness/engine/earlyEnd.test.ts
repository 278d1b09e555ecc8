import assert from 'node:assert/strict';
import type { Op } from '../../../harness/contract/event.ts';
import type { RunSettings } from '../../../harness/contract/runOptions.ts';
import type { Phase } from '../../../harness/contract/runView.ts';
import { EarlyEnd } from '../../../harness/engine/earlyEnd.ts';
import { planTest } from '../../../harness/engine/planTest.ts';
import { withCheckers } from '../../../harness/targets/custom/checkers.ts';
import { described } from '../run/described.ts';

/** A write of 1, and then a read that returns `value`. */
function historyReading(value: number | null): Op[] {
  const events = [
    { type: 'invoke', f: 'write', value: 1 },
    { type: 'ok', f: 'write', value: 1 },
    { type: 'invoke', f: 'read', value: null },
    { type: 'ok', f: 'read', value },
  ] as const;
  return events.map((event, index) => ({
    ...event,
    index,
    timeNs: index,
    process: 0,
    key: 'k0',
    node: 'n1',
  }));
}

/** After how many seconds in this phase the run ends, if it does. */
async function endOf(
  settings: RunSettings,
  phase: Phase,
  read: number | null,
  breaksInvariant = false,
): Promise<number | undefined> {
  const plan = await planTest({ ...settings, seed: 1 });
  const end = new EarlyEnd(plan, () => ({ history: historyReading(read), failure: null }), {
    advance: () => breaksInvariant,
  });
  return [0, 1, 2, 4, 8, 12, 24, 48].find((seconds) =>
    end.reasonAt({ phase, elapsedMs: 30_000 + 1000 * seconds }),
  );
}

describe('the wait for a healed cluster', () => {
  const raft = { model: 'raft' };

  it('is short if the run already has a violation', async () => {
    assert.equal(await endOf(raft, 'recovery', null), 2);
    assert.equal(await endOf(raft, 'final-reads', null), 2);
  });

  it("is short if only the nodes' record has a violation", async () => {
    assert.equal(await endOf(raft, 'recovery', 1, true), 2);
  });

  it('goes on if the final reads decide the requested guarantee', async () => {
    assert.equal(await endOf({ ...raft, guarantee: 'no-lost-writes' }, 'recovery', 1, true), undefined);
  });

  it("goes on if they decide the guarantee that a user's test states, unless a flag overrides it", async () => {
    const claim = () => ({ guarantees: ['no-lost-writes'], because: '', isStated: true }) as const;
    async function ends(settings: RunSettings) {
      const plan = await planTest({ ...settings, seed: 1 });
      const stating = described({ ...plan, model: { ...plan.model, claim } });
      const recorded = { history: historyReading(1), failure: null };
      const end = new EarlyEnd(stating, () => recorded, { advance: () => true });
      return [0, 60_000].some((elapsedMs) => end.reasonAt({ phase: 'final-reads', elapsedMs }));
    }
    assert.equal(await ends(raft), false);
    assert.equal(await ends({ ...raft, guarantee: 'linearizable' }), true);
  });

  it('does not begin while faults are injected', async () => {
    assert.equal(await endOf(raft, 'faults', null), undefined);
  });

  it('goes on without a violation', async () => {
    assert.equal(await endOf(raft, 'final-reads', 1), undefined);
  });

  it('goes on if a missing write may still appear', async () => {
    assert.equal(await endOf({ ...raft, guarantee: 'no-lost-writes' }, 'final-reads', null), undefined);
  });

  const program = { submission: 'test/submissions/quorum-python' };

  it("leaves a user's program with a violation only the time to show a late write", async () => {
    assert.equal(await endOf(program, 'recovery', null), undefined);
    assert.equal(await endOf(program, 'final-reads', null), 12);
  });

  it("goes on for a user's program without a violation", async () => {
    assert.equal(await endOf(program, 'final-reads', 1), undefined);
  });

  it("goes on if a user's checker may need the final reads", async () => {
    const plan = await planTest({ ...program, seed: 1 });
    const own = { ...plan.workload.always[0]!, name: 'own' };
    const end = new EarlyEnd({ ...plan, workload: withCheckers(plan.workload, [own]) }, () => ({
      history: historyReading(null),
      failure: null,
    }));
    for (const elapsedMs of [0, 60_000])
      assert.equal(end.reasonAt({ phase: 'final-reads', elapsedMs }), undefined);
  });
});
