/** Captures the messages of simulated runs, for every model across workloads, options and fault profiles. */
import assert from 'node:assert/strict';
import { runTrial } from '../../harness/campaign/trials/trial.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';
import type { Effects, Protocol } from '../../nodes/kernel/protocol.ts';
import { withModel } from './withModel.ts';
import { timedCampaignOf } from '../timedCampaign.ts';

export type Message = Readonly<Record<string, unknown>> & { readonly type: string };
type Listener = (model: NodeModel, message: Message) => void;

/** A workload and options. */
type Setting = readonly [workload: string, ...set: readonly string[]];

const settings: Readonly<Record<string, readonly Setting[]>> = {
  raft: [
    ['list-append', 'snapshotEntries=4', 'snapshotChunkBytes=100'],
    ['register', 'reads=follower'],
    ['lock', 'reads=lease'],
    ['register', 'proxy=on', 'proxyReads=quorum'],
    ['register', 'proxy=on'],
    ['bank', 'machine=sql', 'snapshotEntries=4'],
  ],
  'leader-follower': [
    ['list-append', 'snapshotEntries=4'],
    ['register', 'failover=highest-log', 'ack=majority'],
    ['register', 'failover=highest-log', 'ack=majority', 'proxy=on', 'proxyReads=quorum'],
    ['session', 'proxy=on'],
    ['bank', 'machine=sql', 'snapshotEntries=4'],
  ],
  quorum: [
    ['register'],
    ['register', 'timestamps=wall'],
    ['register', 'sloppy=on', 'handoff=on'],
    ['session', 'antiEntropyInterval=100'],
  ],
  eventual: [['register'], ['register', 'sync=digest'], ['deletion', 'sync=digest', 'resolve=siblings']],
  crdt: [
    ['counter'],
    ['counter', 'type=pn-counter', 'sync=delta'],
    ['set'],
    ['register', 'type=mv-register', 'sync=delta'],
    ['inventory'],
    ['inventory', 'sync=delta'],
  ],
  causal: [['session'], ['register', 'keptWrites=1'], ['register', 'sessions=roaming']],
};

/** Consecutive seeds rotate through the fault profiles. */
const seedsPerSetting = Number(process.env['ORDEAL_FUZZ_RUNS'] ?? 2);

/** Wraps the model and its front, so that `listen` receives every message that their nodes send. */
function withListener(model: NodeModel, listen: Listener): NodeModel {
  return {
    ...model,
    ...(model.front && { front: { ...model.front, model: withListener(model.front.model, listen) } }),
    create: (init) => {
      const core = model.create(init);
      return {
        status: () => core.status(),
        step: (event, now): Effects<Protocol> => {
          const effects = core.step(event, now);
          for (const { message } of effects.sends) listen(model, message as Message);
          return effects;
        },
      };
    },
  };
}

export function captureMessages(model: NodeModel, listen: Listener): void {
  const chosen = settings[model.name];
  assert(chosen !== undefined, `no settings are listed for ${model.name}`);
  for (const [at, [workload, ...set]] of chosen.entries()) {
    const campaign = timedCampaignOf({ model: model.name, workload, set, timeLimit: 1.5 });
    for (let turn = 0; turn < seedsPerSetting; turn++) {
      const seed = at * seedsPerSetting + turn;
      const { kind, explanation } = runTrial(withModel(campaign, withListener(model, listen)), seed);
      assert.equal(kind, null, explanation);
    }
  }
}
