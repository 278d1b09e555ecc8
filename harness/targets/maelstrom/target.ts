/** `--maelstrom PROGRAM -- ARGS`, or a submission with `"transport": "maelstrom"`: a program written for Maelstrom. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { joined, message, phrase, withCoded } from '../../contract/messages/index.ts';
import type { MaelstromProgram } from '../../contract/config.ts';
import { UsageError } from '../../contract/exit.ts';
import { maelstromQuietMs } from '../../contract/maelstromRules.ts';
import type { Results } from '../../contract/results.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import type { Run } from '../../contract/runtime.ts';
import { failureCause } from '../../run/preflight/failureCause.ts';
import { Survivors } from '../../run/preflight/survivors.ts';
import { missedThresholds, parseThreshold, trafficOf } from '../../results/traffic.ts';
import { isFile } from '../submission/manifestFile.ts';
import type { Preflight, RunPlan, SystemUnderTest } from '../systemUnderTest.ts';
import { profileOf, durabilityOf, systemOf } from './asSystem.ts';
import { unmetSettings } from './challenges.ts';
import type { Dialect } from './dialects.ts';
import { commandFor } from './scripts.ts';
import { resolveSettings } from './settings.ts';
import { startMaelstrom } from './start.ts';
import type { MaelstromSubmission } from './submission.ts';
import type { NodeAccess } from '../../contract/injection.ts';

/** A restart may take as long as the first start. */
const timings = { performTimeoutMs: 30_000, recoveryTimeoutMs: 10_000 };
/** Maelstrom's client timeout. Some programs respond only after they have replicated. */
const clientTimeouts = { attemptTimeoutMs: 5_000, operationTimeoutMs: 5_000 };

const access: NodeAccess = {
  peers: 'given',
  immune: { clocks: message('maelstrom-clocks') },
};

interface Program {
  readonly command: readonly string[];
  readonly submission?: MaelstromSubmission;
  readonly defaults: RunSettings;
  readonly identity: Pick<MaelstromProgram, 'program' | 'isSubmission' | 'isBin' | 'args'>;
}

export function maelstromTarget(program: string, { args = [], ...settings }: RunSettings): SystemUnderTest {
  const isBin = settings.maelstrom === undefined;
  rejectConflicts(isBin ? 'bin' : 'maelstrom', settings);
  const isPath = existsSync(program);
  const path = isPath ? resolve(program) : program;
  // Nodes run in their own folders, where `python3 -- node.py` would not find its script.
  const resolved = isPath ? args : args.map((arg) => (isFile(arg) ? resolve(arg) : arg));
  const command = [...(isPath ? commandFor(path) : [path]), ...resolved];
  const identity = { program: path, ...(isBin && { isBin }), args: resolved };
  return targetOf({ command, identity, defaults: isBin ? { faults: 'none' } : {} }, settings);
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

function targetOf({ command, submission, identity, defaults }: Program, given: RunSettings): SystemUnderTest {
  const { settings, challenge, dialect, topology, failIf, isWorkloadChosen } = resolveSettings(
    defaults,
    given,
  );
  const thresholds = [...failIf, ...(challenge?.failIf ?? [])].map(parseThreshold);
  const alwaysDrops = (identity.isBin === true || challenge !== undefined) && given.schedule === undefined;
  const durability = durabilityOf(submission?.manifest);
  const model = systemOf(dialect, durability);
  return {
    model,
    baseModel: model,
    settings,
    network: 'links',
    access,
    needsClientPerNode: true,
    profile: () => profileOf(dialect),
    ...(alwaysDrops && { adaptSchedule: (schedule) => schedule.map(withDropMode) }),
    describe: () => ({
      maelstrom: {
        ...{ ...identity, workload: dialect.name, topology },
        ...(challenge && { challenge: challenge.name }),
        ...(failIf.length > 0 && { failIf }),
        ...durability,
        claim: dialect.claim,
      },
    }),
    async start(config, context) {
      const options = { dialect, command, topology, submission, keepsLog: context.capture !== undefined };
      const running = await startMaelstrom(options, config, context);
      return {
        ...running,
        warnings: async () => [
          ...(isWorkloadChosen ? [] : [message('default-workload', { name: dialect.name })]),
          ...(await running.warnings()),
        ],
      };
    },
    virtual: async () =>
      (await import('./virtual.ts')).virtualMaelstrom({ dialect, command, topology, submission }),
    runnerOptions: () => ({
      ...(challenge && dialect.hasQuietEnd && { quietMs: maelstromQuietMs }),
      timings:
        dialect.hasShortTimeouts === true && settings.latency === undefined
          ? timings
          : { ...timings, ...clientTimeouts },
    }),
    preflight: (run, plan) => exitCheck(run, plan, identity.program, dialect),
    extendResults(results, { config, interrupted }): Results {
      const traffic = trafficOf(results);
      const missed = missedThresholds(traffic, thresholds);
      const unmet = challenge === undefined ? [] : unmetSettings(challenge, config, interrupted);
      const isSolved = results.valid === true && missed.length === 0 && unmet.length === 0;
      const verdict = { isSolved, ...(unmet.length > 0 && { unmet }) };
      return {
        ...results,
        traffic: withCoded({
          ...traffic,
          ...(missed.length > 0 && { missed }),
          ...(challenge && { challenge: { name: challenge.name, title: challenge.title, ...verdict } }),
        }),
      };
    },
  };
}

/** Programs tend to crash on the first request of a workload that they do not implement. */
function exitCheck(run: Run, { description }: RunPlan, program: string, dialect: Dialect): Preflight {
  const survivors = new Survivors(run, description.roster.all);
  return {
    run: survivors,
    diagnose(history) {
      if (!survivors.haveAllExited) return null;
      const explanation = [
        message('exits-on-request', { name: program, cause: failureCause(history) }),
        phrase`  ${message('other-workload', { name: dialect.name })}`,
      ];
      return withCoded({ kind: 'no-answer', explanation: joined(explanation, '\n') });
    },
  };
}

/** Maelstrom's partitions never hold messages, so only programs that retry survive them. */
function withDropMode(entry: ScheduleEntry): ScheduleEntry {
  return entry.fault === 'partition' ? { ...entry, params: { ...entry.params, mode: 'drop' } } : entry;
}

function rejectConflicts(flag: 'maelstrom' | 'bin' | 'submission', settings: RunSettings): void {
  const conflicts = (['bin', 'submission', 'model', 'system', 'test', 'bug', 'sandbox', 'rules'] as const)
    .filter((other) => other !== flag && (settings[other] ?? false) !== false)
    .map((other) => `--${other}`);
  if (conflicts.length > 0)
    throw new UsageError(`a Maelstrom program (--${flag}) cannot be used with ${conflicts.join(', ')}`);
  if ((settings.network ?? 'links') !== 'links')
    throw new UsageError('Maelstrom programs communicate over stdin and stdout: omit --network');
}
