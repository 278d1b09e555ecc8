/** Runs a reference model in virtual time, with a layer between clients and nodes that can change their responses. */
import type { NodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import { clientProfileOf } from '../../../harness/client/profiles/index.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { defaultOptions } from '../../../harness/contract/options.ts';
import type { Results } from '../../../harness/contract/results.ts';
import { rosterOf } from '../../../harness/contract/roster.ts';
import type { Command, Report, Run, WireOutcome } from '../../../harness/contract/runtime.ts';
import type { WireRequest } from '../../../harness/contract/wire.ts';
import type { Workload } from '../../../harness/generator/workload.ts';
import { Runner } from '../../../harness/run/runner.ts';
import type { RunnerOptions } from '../../../harness/run/runnerOptions.ts';
import { quietPersonality } from '../../../harness/simulator/personality.ts';
import { simulate } from '../../../harness/simulator/simulation.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { defaultConfig } from './defaultConfig.ts';
import { described } from './described.ts';
import { checkRun } from '../results/checkedRun.ts';

export interface Exchange {
  readonly node: NodeId;
  readonly request: WireRequest;
  readonly outcome: WireOutcome;
  readonly nowMs: number;
  /** Delivers another report to the run. */
  readonly report: (report: Report) => void;
}

/** Returns the outcome that the client gets instead, if any. */
export type Alter = (exchange: Exchange) => WireOutcome | undefined;

export interface AlteredRun {
  readonly history: readonly Op[];
  readonly results: Results;
  readonly runner: Runner;
  readonly commands: readonly Command[];
  readonly endMs: number;
}

export const limitMs = 3000;

export function alteredRun(
  model: NodeModel,
  workload: Workload,
  changes: Partial<RunConfig>,
  alter: Alter = () => undefined,
  more: Partial<RunnerOptions> = {},
): AlteredRun {
  const options = { ...defaultOptions(model), ...model.defaultsFor?.(workload.name), ...changes.options };
  const config: RunConfig = {
    ...defaultConfig,
    ...{ model: model.name, workload: workload.name, nodes: 3, concurrency: 6, rate: 50 },
    ...{ timeLimitSeconds: limitMs / 1000, faults: changes.schedule?.map(({ fault }) => fault) ?? [] },
    ...changes,
    options: model.sized?.(options, 3) ?? options,
  };
  const profile = clientProfileOf(model, config.options);
  const runner = new Runner(
    described({ config, workload, model, profile, membership: model.membership, ...more }),
  );
  const commands: Command[] = [];
  const { history, timeNs } = simulate({
    run: altering(runner, alter, commands),
    ...{ model, options: config.options, bug: null, personality: quietPersonality },
    ...{ prng: createPrng(config.seed), limitMs: 120_000 },
    nodes: rosterOf(model, config.options, config.nodes).nodes,
  });
  const claim = model.claim(config.options);
  const results = checkRun(
    described({
      history,
      config,
      claim,
      workload,
      model,
      faults: {},
      budget: nodeBudget(2_000_000),
    }),
  );
  return { history, results, runner, commands, endMs: timeNs / 1e6 };
}

function altering(run: Run, alter: Alter, all: Command[]): Run {
  const sent = new Map<number, Extract<Command, { kind: 'send' }>>();
  return {
    on(report, nowNs) {
      const reports: Report[] = [];
      const send = report.kind === 'outcome' ? sent.get(report.id) : undefined;
      if (report.kind === 'outcome' && send !== undefined) {
        const exchange = { ...send, outcome: report.outcome, nowMs: nowNs / 1e6 };
        const outcome = alter({ ...exchange, report: (other) => reports.push(other) }) ?? report.outcome;
        reports.push({ ...report, outcome });
      } else reports.push(report);
      const commands = reports.flatMap((one) => run.on(one, nowNs));
      for (const command of commands) if (command.kind === 'send') sent.set(command.id, command);
      all.push(...commands);
      return commands;
    },
  };
}
