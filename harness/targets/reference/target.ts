/** `--model raft`: one of the reference implementations in nodes/. */
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { rosterOf } from '../../contract/roster.ts';
import { processProgram } from '../../build/processes.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import type { StateSource } from '../../contract/state.ts';
import { clientOf } from '../../runtime/process/clientFor.ts';
import { startCluster } from '../../runtime/process/processCluster.ts';
import { nodeLimits, sandboxFor } from '../../runtime/sandbox/bubblewrap.ts';
import { linkedNetwork, linkOptions } from '../networks.ts';
import type { SystemUnderTest } from '../systemUnderTest.ts';
import { referenceProgram } from './program.ts';
import { simulatedReference } from './simulated.ts';

export function referenceTarget(settings: RunSettings): SystemUnderTest<NodeModel> {
  const simulated = simulatedReference(settings);
  const { model } = simulated;
  return {
    ...simulated,
    network: linkedNetwork(settings),
    state: stateOf(model),
    async start(config, { folder, signal, capture }) {
      const cluster = await startCluster({
        nodes: rosterOf(model, config.options, config.nodes).all.length,
        program: referenceProgram({ program: await processProgram('node'), model, config }),
        folder,
        seed: config.seed,
        signal,
        capture,
        ...linkOptions(config),
        ...(config.sandbox === true && { sandbox: sandboxFor(folder, nodeLimits) }),
      });
      return { cluster, connect: () => clientOf(config.options), close: () => cluster.close() };
    },
  };
}

function stateOf({ describe }: NodeModel): StateSource {
  return {
    request: { method: 'GET', path: '/status' },
    name: 'GET /status',
    within: 'status',
    isExact: true,
    ...(describe?.raft && {
      raft: { read: (status) => ({ raft: describe.raft?.(status) ?? {} }), isDurable: true },
    }),
  };
}
