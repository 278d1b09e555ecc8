/** Statuses that went through the nodes' files get the verdict that the simulator gives them in memory. */
import assert from 'node:assert/strict';
import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmdirSync,
  rmSync,
  truncateSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AssertionFailed } from '../../../../harness/base/assert.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { campaignOf, withDefaults, type CampaignOptions } from '../../../../harness/campaign/campaign.ts';
import { planTrial } from '../../../../harness/campaign/trials/trialPlan.ts';
import { runSetupOf } from '../../../../harness/campaign/trials/trial.ts';
import { rosterOf } from '../../../../harness/contract/roster.ts';
import { simulate } from '../../../../harness/simulator/simulation.ts';
import { StatusCheck } from '../../../../harness/targets/reference/statusCheck.ts';
import { createStatusFolder, StatusLog } from '../../../../nodes/host/statusLog.ts';
import { models } from '../../../../nodes/index.ts';

describe('the statuses that reference nodes record', () => {
  let root: string;
  let folder: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'ordeal-statuses-'));
    folder = join(root, 'statuses');
    createStatusFolder(folder);
  });
  afterEach(() => rmSync(root, { recursive: true }));

  function replayed(flags: CampaignOptions) {
    const plan = planTrial(campaignOf(withDefaults({ timeLimit: 4, ...flags })), 1);
    const { model, config } = plan;
    const { nodes, fronts } = rosterOf(model, config.options, config.nodes);
    const logs = new Map<string, StatusLog<unknown>>();
    const { failure: expected } = simulate({
      ...runSetupOf(plan),
      ...{ model, nodes, options: config.options, bug: config.bug },
      onStatus(node, incarnation, status) {
        const life = `${node} ${incarnation}`;
        const codec = fronts.includes(node) ? undefined : model.statusCodec;
        if (!logs.has(life)) logs.set(life, new StatusLog({ folder, node, incarnation, codec }));
        logs.get(life)!.add(status);
      },
    });
    return { expected, ...new StatusCheck({ folder, model, nodes, fronts }).findings(0) };
  }

  const forgetful = [
    ['raft', 'log-not-persisted', 'snapshotEntries=4', 'proxy=on'],
    ['leader-follower', 'ack-received-not-persisted', 'snapshotEntries=4', 'failover=highest-log'],
    ['quorum', 'ack-before-write'],
    ['eventual', 'counter-not-durable'],
    ['crdt', 'counter-not-durable', 'type=or-set', 'sync=delta'],
    ['causal', 'applied-vector-not-journaled', 'keptWrites=1'],
  ] as const;
  for (const [model, bug, ...set] of forgetful) {
    it(`break no invariant of a correct ${model}`, () => {
      const { failure, invariants } = replayed({ model, set, profile: 'crash' });
      assert.equal(failure, null);
      assert.notDeepEqual(invariants, []);
    });

    it(`show ${bug} in ${model}`, () => {
      const { failure, expected } = replayed({ model, set, bug, profile: 'crash' });
      assert.ok(failure && expected);
      assert.deepEqual([failure.kind, failure.explanation], [expected.kind, expected.explanation]);
    });
  }

  it('do not test durability without a restart', () => {
    const { invariants } = replayed({ model: 'raft', set: [], faults: 'none' });
    assert.deepEqual(
      [invariants.includes('log-matching'), invariants.includes('durable-log')],
      [true, false],
    );
  });

  describe('of a node that restarts empty', () => {
    const model = models.find(({ name }) => name === 'quorum')!;
    const stored = { type: 'stored', key: 'x', timestamp: [1, 1] };
    const broken = (): string | undefined =>
      new StatusCheck({ folder, model, nodes: [], fronts: [] }).findings(0).failure?.kind;
    function live(number: number, incarnation: number, changes: readonly object[], bytesMax = 1000): void {
      new StatusLog({ folder, node: nodeId(number), incarnation, codec: undefined, bytesMax }).add({
        changes,
      });
    }
    beforeEach(() => live(1, 1, [stored]));

    it('show the loss, even after a line that the kill cut short', () => {
      appendFileSync(join(folder, 'n1'), '\n{"atNs":12');
      live(1, 2, []);
      assert.equal(broken(), 'replica-forward');
    });

    it('can be checked in slices, while a line is being written', () => {
      const check = new StatusCheck({ folder, model, nodes: [], fronts: [] });
      const file = join(folder, 'n1');
      live(1, 2, []);
      const bytes = readFileSync(file);
      truncateSync(file, bytes.length - 5);
      assert.deepEqual([check.advance(0), check.advance(Infinity)], [false, false]);
      appendFileSync(file, bytes.subarray(-5));
      assert.equal(check.advance(0), true);
      assert.equal(check.findings(0).failure?.kind, 'replica-forward');
    });

    it('show a failed assertion as a crash, but no other error', () => {
      const log = new StatusLog({ folder, node: nodeId(1), incarnation: 2, codec: undefined });
      log.addError(new Error('no space left on device'));
      assert.equal(broken(), undefined);
      log.addError(new AssertionFailed('a log has no gaps'));
      assert.equal(broken(), 'crash');
    });

    it('prove nothing if its disk was erased', () => {
      live(1, 1, []);
      live(1, 2, []);
      assert.equal(broken(), undefined);
      const { warnings } = new StatusCheck({ folder, model, nodes: [], fronts: [] }).findings(0);
      assert.match(JSON.stringify(warnings), /model-invariants-ended/);
    });

    it('prove nothing after some file is full', () => {
      live(2, 1, [], 0);
      live(1, 2, []);
      assert.equal(broken(), undefined);
      assert.equal(new StatusCheck({ folder, model, nodes: [], fronts: [] }).findings(0).warnings.length, 1);
    });

    it('prove nothing if some line could not be written', () => {
      mkdirSync(join(folder, 'n2'));
      live(2, 1, []);
      rmdirSync(join(folder, 'n2'));
      live(1, 2, []);
      assert.equal(broken(), undefined);
    });

    it('may lack a hint only if its owner has the write', () => {
      live(2, 1, [{ ...stored, type: 'hinted', node: 'n1' }]);
      live(2, 2, [{ ...stored, type: 'hinted', node: 'n3' }]);
      assert.equal(broken(), undefined);
      live(2, 3, []);
      assert.equal(broken(), 'hints-durable');
    });
  });
});
