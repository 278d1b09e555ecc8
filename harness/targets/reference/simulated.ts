/** A reference model as a target of the simulator. It needs nothing from Node. */
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { clientProfileOf } from '../../client/profiles/index.ts';
import { HarnessError } from '../../contract/exit.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import { chosenBug, modelIn } from '../modelOptions.ts';
import type { SystemUnderTest } from '../systemUnderTest.ts';

export function simulatedReference(settings: RunSettings): SystemUnderTest<NodeModel> {
  const model = modelIn(settings);
  return {
    model,
    baseModel: model,
    settings,
    network: 'links',
    access: { isHosted: true, peers: 'given' },
    isSimulatable: true,
    toleratesDuplicates: true,
    profile: (options) => clientProfileOf(model, options),
    describe: (options) => ({ bug: chosenBug(model, options, settings.bug) }),
    start: () => Promise.reject(new HarnessError('this target runs only in the simulator')),
  };
}
