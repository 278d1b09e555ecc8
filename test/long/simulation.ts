/** Shrinking over the planted bugs, and the project's own Node programs in the simulator. */
import { campaignOf } from '../../harness/engine/sim/campaign.ts';
import { record, shrinkSeed, type Subject } from '../../harness/engine/sim/serve.ts';
import { median } from '../../harness/bench/statistics/median.ts';
import { simulatePlan } from '../../harness/runtime/sim/trial.ts';
import { pins } from '../nodes/pinnedBugs.ts';
import { simulate } from './runs.ts';
import type { Unit } from './unit.ts';

const shrinking: Unit = {
  name: 'planted bugs shrink to a few steps',
  seconds: 240,
  run: async () => {
    const shrunk: Record<'faults' | 'operations' | 'seconds', number>[] = [];
    for (const { bug, options, seed, kind } of pins.filter(({ clientsOnly }) => !clientsOnly)) {
      const campaign = campaignOf({ ...options, bug });
      await campaign.model.prepare?.(campaign.options);
      const subject: Subject = { campaign, simulate: (plan, trace) => simulatePlan(campaign, plan, trace) };
      const startedMs = performance.now();
      const { scenario, trial } = await record(subject, await shrinkSeed(subject, seed));
      if (trial.kind !== kind) return { passed: false, figure: `${bug} became ${trial.kind}` };
      const seconds = (performance.now() - startedMs) / 1000;
      shrunk.push({ faults: scenario.schedule.length, operations: trial.operations, seconds });
    }
    const [faults = 0, operations = 0, seconds = 0] = (['faults', 'operations', 'seconds'] as const).map(
      (field) => median(shrunk.map((one) => one[field])),
    );
    const figure = `medians of ${shrunk.length}: ${faults} faults, ${operations} operations, ${seconds.toFixed(1)} s`;
    return { passed: faults <= 2 && operations <= 6, figure };
  },
};

function program(name: string, isCorrect: boolean, ...more: readonly string[]): Unit {
  const seeds = isCorrect ? 1000 : 30;
  return {
    name: `simulated: ${[name, ...more].join(' ')} ${isCorrect ? 'passes' : 'is found'}`,
    seconds: isCorrect ? 150 : 15,
    run: async () => {
      const args = [
        '--submission',
        `test/submissions/${name}`,
        '--seeds',
        String(seeds),
        '--seed',
        '1',
        ...more,
      ];
      const { failures, unknown } = await simulate(args, 1800);
      const passed = isCorrect ? failures.length + unknown === 0 : failures.length > 0;
      return { passed, figure: `${failures.length} of ${seeds} seeds failed, ${unknown} unknown` };
    },
  };
}

export const simulationUnits: readonly Unit[] = [
  program('eventual-node-wrong', false),
  program('quorum-node-forgets', false),
  program('maelstrom-echo', false, '--', '--mistake', 'shared'),
  program('maelstrom-counter', false, '--', '--mistake', 'overwrite'),
  program('maelstrom-kafka', false, '--', '--mistake', 'overwrite'),
  program('maelstrom-kafka', false, '--', '--mistake', 'after'),
  shrinking,
  ...['eventual-node', 'maelstrom-echo', 'maelstrom-counter', 'maelstrom-kafka'].map((name) =>
    program(name, true),
  ),
];
