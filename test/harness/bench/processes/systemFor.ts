/** A system as the command line would choose it, on a network without delay. */
import { planRun } from '../../../../harness/engine/plan.ts';
import type { BenchSystem } from '../../../../harness/bench/system.ts';
import { networkNamed } from '../../../../harness/latency/networks.ts';
import { referenceTarget } from '../../../../harness/targets/reference/target.ts';

export function systemFor(model: string, nodes: number, ...set: readonly string[]): BenchSystem {
  const flags = { concurrency: 5, timeLimit: 2, faultInterval: 1, network: 'links', workload: 'register' };
  const plan = planRun(referenceTarget({ ...flags, model, nodes, set, seed: 1 }));
  const { options } = plan.config;
  const subject = { name: [model, ...set].join(' '), model, nodes, options, swept: {} };
  return { ...plan, subject, network: networkNamed('0.1ms') };
}
