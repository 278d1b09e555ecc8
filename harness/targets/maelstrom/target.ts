/** `--maelstrom PROGRAM -- ARGS`, or a submission with `"transport": "maelstrom"`: a program written for Maelstrom. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { guarantees } from '../../../nodes/kernel/model.ts';
import { rosterOf } from '../../../nodes/kernel/roster.ts';
import { choose } from '../../contract/choice.ts';
import type { MaelstromProgram } from '../../contract/config.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Results } from '../../contract/results.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import type { Run } from '../../contract/world.ts';
import { faultsOf, survivedBy } from '../../faults/index.ts';
import { failureCause } from '../../run/preflight/failureCause.ts';
import { Survivors } from '../../run/preflight/survivors.ts';
import { missedOf, thresholdIn, trafficOf } from '../../run/traffic.ts';
import { isFile } from '../submission/manifestFile.ts';
import type { Preflight, RunPlan, SystemUnderTest } from '../systemUnderTest.ts';
import { profileOf, systemOf } from './asSystem.ts';
import { challenges, type Challenge } from './challenges.ts';
import { dialects, type Dialect } from './dialects.ts';
import { commandFor } from './scripts.ts';
import { startMaelstrom } from './start.ts';
import type { MaelstromSubmission } from './submission.ts';
import { topologies } from './topology.ts';

/** Lower than for other targets, since one operation may cause a hundred messages between nodes. */
const defaultRate = 100;
/** A restart may take as long as the first start. */
const timings = { performTimeoutMs: 30_000, recoveryTimeoutMs: 10_000 };
/** Maelstrom's client timeout. Some programs respond only after they have replicated. */
const clientTimeouts = { attemptTimeoutMs: 5_000, operationTimeoutMs: 5_000 };

interface Program {
  readonly command: readonly string[];
  readonly submission?: MaelstromSubmission;
  readonly defaults?: RunSettings;
  readonly identity: Pick<MaelstromProgram, 'program' | 'isSubmission' | 'args'>;
}

export function maelstromTarget(program: string, { args = [], ...settings }: RunSettings): SystemUnderTest {
  rejectConflicts('maelstrom', settings);
  const isPath = existsSync(program);
  const path = isPath ? resolve(program) : program;
  // Nodes run in their own folders, where `python3 -- node.py` would not find its script.
  const resolved = isPath ? args : args.map((arg) => (isFile(arg) ? resolve(arg) : arg));
  const command = [...(isPath ? commandFor(path) : [path]), ...resolved];
  return targetOf({ command, identity: { program: path, args: resolved } }, settings);
}

export function maelstromSubmissionTarget(
  submission: MaelstromSubmission,
  { args = [], ...settings }: RunSettings,
): SystemUnderTest {
  rejectConflicts('submission', settings);
  const { run, workload, nodes } = submission.manifest;
  const identity = { program: submission.folder, isSubmission: true as const, args };
  const defaults = { ...(workload !== undefined && { workload }), ...(nodes !== undefined && { nodes }) };
  return targetOf({ command: [...run, ...args], submission, identity, defaults }, settings);
}

/** Flags override the challenge, which overrides the submission.json. */
function targetOf({ command, submission, identity, defaults }: Program, given: RunSettings): SystemUnderTest {
  const challenge =
    given.challenge === undefined ? undefined : choose('challenge', challenges, given.challenge);
  const settings: RunSettings = { ...defaults, ...(challenge && settingsOf(challenge)), ...given };
  const { failIf = [], latency, latencyDist } = settings;
  const thresholds = [...failIf, ...(challenge?.failIf ?? [])].map(thresholdIn);
  const dialect = dialectOf(settings);
  const choices = topologies.map((name) => ({ name }));
  const { name: topology } = choose('topology', choices, settings.topology ?? 'grid');
  const model = systemOf(dialect, submission?.manifest.durable === true);
  return {
    model,
    baseModel: model,
    settings: {
      rate: defaultRate,
      ...settings,
      workload: dialect.workload,
      ...(latency !== undefined && { latency: latencyOf(latency, latencyDist) }),
    },
    network: 'links',
    profile: () => profileOf(dialect),
    survivedFaults: (options) => survivedBy(model, options),
    validateFaults,
    describe: () => ({
      maelstrom: {
        ...{ ...identity, workload: dialect.name, topology },
        ...(challenge && { challenge: challenge.name }),
        ...(failIf.length > 0 && { failIf }),
        claim: dialect.claim,
      },
    }),
    async start(config, { folder, signal }) {
      const options = { dialect, command, topology, config, folder, signal };
      const { cluster, client } = await startMaelstrom({ ...options, ...(submission && { submission }) });
      return {
        cluster,
        connect: () => Promise.resolve(client),
        warnings: async () => [
          ...(settings.workload === undefined
            ? [`no --workload was given, so ${dialect.name} was used`]
            : []),
          ...(await client.problems()),
        ],
        close: () => cluster.close(),
      };
    },
    virtual: async () =>
      (await import('./virtual.ts')).virtualMaelstrom({
        dialect,
        command,
        topology,
        folder: submission?.folder,
      }),
    runnerOptions: () => ({
      timings:
        dialect.isImpatient === true && latency === undefined ? timings : { ...timings, ...clientTimeouts },
    }),
    preflight: (run, plan) => exitCheck(run, plan, identity.program, dialect),
    extendResults(results): Results {
      const traffic = trafficOf(results);
      const missed = missedOf(traffic, thresholds);
      const isSolved = results.valid === true && missed.length === 0;
      return {
        ...results,
        traffic: {
          ...traffic,
          ...(missed.length > 0 && { missed }),
          ...(challenge && { challenge: { name: challenge.name, title: challenge.title, isSolved } }),
        },
      };
    },
  };
}

/** Programs tend to crash on the first request of a workload that they do not implement. */
function exitCheck(run: Run, { model, config }: RunPlan, program: string, dialect: Dialect): Preflight {
  const survivors = new Survivors(run, rosterOf(model, config.options, config.nodes).all);
  return {
    run: survivors,
    diagnose(history) {
      if (!survivors.areNone) return null;
      const explanation = [
        `${program} started, but exited when it received a request${failureCause(history)}`,
        `  hint: does it implement the ${dialect.name} workload? Choose another one with --workload`,
      ];
      return { kind: 'no-answer', explanation: explanation.join('\n') };
    },
  };
}

function settingsOf({ name: _name, title: _title, failIf: _failIf, ...settings }: Challenge): RunSettings {
  return settings;
}

/** Maelstrom's latencies are milliseconds without a unit. */
function latencyOf(latency: string, distribution: string | undefined): string {
  const withUnit = /^[\d.]+$/.test(latency) ? `${latency}ms` : latency;
  return distribution === undefined ? withUnit : `${distribution}:${withUnit}`;
}

/** By Maelstrom's name or ours. With `--guarantee`, the program claims just that level. */
function dialectOf({ workload: name = 'lin-kv', guarantee }: RunSettings): Dialect {
  const dialect =
    dialects.find(({ workload }) => workload === name) ?? choose('Maelstrom workload', dialects, name);
  const level = guarantees.find((each) => each === guarantee);
  if (level === undefined) return dialect;
  return { ...dialect, claim: { ...dialect.claim, guarantees: [level], because: '--guarantee selected it' } };
}

function validateFaults(faults: readonly string[]): void {
  const impossible = faults.filter((name) => faultsOf('clocks', 'disks', 'members').includes(name));
  if (impossible.length > 0)
    throw new UsageError(`${impossible.join(', ')} cannot be injected into a program written for Maelstrom`);
}

function rejectConflicts(flag: 'maelstrom' | 'submission', settings: RunSettings): void {
  const conflicts = (['submission', 'model', 'system', 'test', 'bug', 'sandbox'] as const)
    .filter((other) => other !== flag && (settings[other] ?? false) !== false)
    .map((other) => `--${other}`);
  if (conflicts.length > 0)
    throw new UsageError(`a Maelstrom program (--${flag}) cannot be used with ${conflicts.join(', ')}`);
  if ((settings.network ?? 'links') !== 'links')
    throw new UsageError('Maelstrom programs communicate over stdin and stdout: omit --network');
}
