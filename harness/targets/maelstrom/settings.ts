/** Resolves the settings of a Maelstrom run: flags override the challenge, which overrides the program's defaults. Pure. */
import { guarantees } from '../../contract/guarantee.ts';
import { choose } from '../../text/choice.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import { runDefaults } from '../../results/repro.ts';
import { challenges, type Challenge } from './challenges.ts';
import { dialects, type Dialect } from './dialects.ts';
import { topologies, type Topology } from './topology.ts';

export interface MaelstromSettings {
  /** The settings for the planner, with the Maelstrom-only settings removed. */
  readonly settings: RunSettings;
  readonly challenge: Challenge | undefined;
  readonly dialect: Dialect;
  readonly topology: Topology;
  /** The user's thresholds, excluding the challenge's. */
  readonly failIf: readonly string[];
  readonly isWorkloadChosen: boolean;
}

type GivenSettings = RunSettings & { readonly hasDefaultTimeLimit?: true };

/** Lower than for other targets, since one operation may cause a hundred messages between nodes. */
const defaultRate = 100;

/** Throws UsageError. */
export function resolveSettings(
  defaults: RunSettings,
  { challenge: name, topology = 'grid', failIf = [], latencyDist, ...flags }: GivenSettings,
): MaelstromSettings {
  const { timeLimit: _, ...untimed } = flags;
  // A campaign's default length is for its short seeds, and does not override a challenge.
  const given = flags.hasDefaultTimeLimit ? untimed : flags;
  const challenge = name === undefined ? undefined : choose('challenge', challenges, name);
  const { faults, ...base } = { ...defaults, ...(challenge && settingsOf(challenge)) };
  const { latency: givenLatency, ...chosen } = {
    ...base,
    ...(faults !== undefined && given.schedule === undefined && { faults }),
    ...given,
  };
  const latency = latencyOf(givenLatency, latencyDist);
  const dialect = dialectOf(chosen);
  const settings = {
    rate: defaultRate,
    // Every node needs a client.
    concurrency: Math.max(runDefaults.concurrency, chosen.nodes ?? 0),
    ...chosen,
    workload: dialect.workload,
    ...(latency !== undefined && { latency }),
  };
  const choices = topologies.map((one) => ({ name: one }));
  return {
    ...{ settings, challenge, dialect, failIf },
    topology: choose('topology', choices, topology).name,
    isWorkloadChosen: chosen.workload !== undefined,
  };
}

function settingsOf({ name: _name, title: _title, failIf: _failIf, ...settings }: Challenge): RunSettings {
  return settings;
}

/** Maelstrom's latencies are in milliseconds, written without a unit. Returns undefined for no latency. */
function latencyOf(latency: string | undefined, distribution: string | undefined): string | undefined {
  if (latency === undefined || Number.parseFloat(latency) === 0) return undefined;
  const withUnit = /^[\d.]+$/.test(latency) ? `${latency}ms` : latency;
  return distribution === undefined ? withUnit : `${distribution}:${withUnit}`;
}

/** Accepts either Maelstrom's or Ordeal's workload name. `--guarantee` replaces the claimed guarantees. */
function dialectOf({ workload: name = 'lin-kv', guarantee }: RunSettings): Dialect {
  const dialect =
    dialects.find(({ workload }) => workload === name) ?? choose('Maelstrom workload', dialects, name);
  const level = guarantees.find((each) => each === guarantee);
  if (level === undefined) return dialect;
  return { ...dialect, claim: { ...dialect.claim, guarantees: [level], because: '--guarantee selected it' } };
}
