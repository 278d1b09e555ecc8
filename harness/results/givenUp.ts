/** What the options of a run give up of a reference model's claim. A pass must not look like one with the defaults. */
import { workloadNamed } from '../../workloads/index.ts';
import { testsReferenceModel, type RunConfig } from '../contract/config.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { implies, strongest } from '../verdict/levels.ts';
import { defaultsOf, type ModelDefaults } from './repro.ts';

/** The strongest level that the workload could check, and that the model claims by default but the run does not. */
export function givenUpBy(config: RunConfig, model: ModelDefaults | undefined): Guarantee | undefined {
  if (model?.claim === undefined || !testsReferenceModel(config)) return undefined;
  const workload = workloadNamed(config.workload);
  if (workload === undefined || config.test !== undefined) return undefined;
  const kept = [...model.claim(config.options).guarantees, ...(config.guarantee ? [config.guarantee] : [])];
  const lost = model
    .claim(defaultsOf(config, model))
    .guarantees.filter((level) => workload.checker(level) !== null)
    .filter((level) => !kept.some((other) => implies(other, level)));
  // Where both apply, strict serializability says no more than this.
  return lost.includes('linearizable') ? 'linearizable' : strongest(lost)[0];
}
