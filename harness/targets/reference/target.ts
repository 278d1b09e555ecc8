/** `--model raft`: one of the reference implementations in nodes/. */
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { rosterOf } from '../../contract/roster.ts';
import { processProgram } from '../../build/processes.ts';
import { clientProfileOf } from '../../client/profiles/index.ts';
import { UsageError } from '../../contract/exit.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import { faultsOf, survivedBy } from '../../faults/index.ts';
import { clientOf } from '../../runtime/process/clientFor.ts';
import { startCluster } from '../../runtime/process/processCluster.ts';
import { nodeLimits, sandboxFor } from '../../runtime/sandbox/bubblewrap.ts';
import { chosenBug, modelIn } from '../modelOptions.ts';
import { linkedNetwork, linkOptions } from '../networks.ts';
import type { SystemUnderTest } from '../systemUnderTest.ts';
import { referenceProgram } from './program.ts';

export function referenceTarget(settings: RunSettings): SystemUnderTest<NodeModel> {
  const model = modelIn(settings);
  return {
    model,
    baseModel: model,
    settings,
    network: linkedNetwork(settings),
    isSimulatable: true,
    toleratesDuplicates: true,
    profile: (options) => clientProfileOf(model, options),
    survivedFaults: (options) => survivedBy(model, options),
    validateFaults(faults, { hasProxies, isScripted }) {
      // Otherwise a run that was meant to change the membership would pass without any fault.
      const changing = faults.filter((name) => faultsOf('members').includes(name));
      if (isScripted || changing.length === 0 || (model.membership !== undefined && !hasProxies)) return;
      const where = model.membership === undefined ? `in ${model.name}` : 'behind proxies';
      throw new UsageError(`${changing.join(', ')} cannot be injected: membership is fixed ${where}`);
    },
    describe: (options) => ({ bug: chosenBug(model, options, settings.bug) }),
    async start(config, { folder, signal }) {
      const cluster = await startCluster({
        nodes: rosterOf(model, config.options, config.nodes).all.length,
        program: referenceProgram({ program: await processProgram('node'), model, config }),
        folder,
        seed: config.seed,
        signal,
        ...linkOptions(config),
        ...(config.sandbox === true && { sandbox: sandboxFor(folder, nodeLimits) }),
      });
      return { cluster, connect: () => clientOf(config.options), close: () => cluster.close() };
    },
  };
}
