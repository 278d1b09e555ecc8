/** `--maelstrom PROGRAM --workload broadcast -- ARGS`: a program that was written for Maelstrom, in the place of a model. */
import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { guarantees } from '../../../nodes/kernel/model.ts';
import type { MaelstromProgram, RunConfig } from '../../contract/config.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Results } from '../../contract/results.ts';
import { faultsOf, survivedBy } from '../../faults/index.ts';
import { missedOf, thresholdIn, trafficOf } from '../../run/traffic.ts';
import { profileOf, systemOf } from './asSystem.ts';
import { challenges, type Challenge } from './challenges.ts';
import { dialects, type Dialect } from './dialects.ts';
import { commandFor } from './scripts.ts';
import type { MaelstromSubmission } from './submission.ts';
import { topologies, type Topology } from './topology.ts';
import { choose } from '../../contract/choice.ts';
import type { PlanFlags } from '../../cli/jepsen/planFlags.ts';
import { planFor, type Plan, type Started } from '../../engine/plan.ts';

export interface MaelstromFlags extends PlanFlags {
  readonly maelstrom?: string;
  readonly submission?: string;
  readonly system?: string;
  readonly test?: string;
  readonly topology?: string;
  readonly latencyDist?: string;
  readonly challenge?: string;
  readonly failIf: readonly string[];
}

/** Operations a second where nobody says: what nodes tell each other of one may be a hundred messages. */
const rateUsual = 100;
const topologyUsual: Topology = 'grid';
/** The restart of a node may take as long as its start. */
const timings = { performTimeoutMs: 30_000, recoveryTimeoutMs: 10_000 };
/** As long as Maelstrom's clients wait: some programs answer only when others have heard of it. */
const patient = { attemptTimeoutMs: 5_000, operationTimeoutMs: 5_000 };

/** Whether somebody typed this flag: that goes before what is usual, or set by a challenge. */
export type IsGiven = (flag: string) => boolean;

/** `args` are for the program. */
export function planMaelstrom(
  program: string,
  args: readonly string[],
  typed: MaelstromFlags,
  isGiven: IsGiven,
): Plan {
  refuseOthers('maelstrom', typed, ['submission']);
  const isFound = existsSync(program);
  const path = isFound ? resolve(program) : program;
  const started = isFound ? commandFor(path) : [path];
  // Nodes run in folders of their own, where `python3 -- node.py` would not find its script.
  const known = isFound ? args : args.map((arg) => (isFile(arg) ? resolve(arg) : arg));
  return planProgram(
    { command: [...started, ...known], named: { program: path, args: known } },
    typed,
    isGiven,
  );
}

function isFile(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

/** Of a submission.json with `"transport": "maelstrom"`. */
export function planSubmitted(
  submission: MaelstromSubmission,
  args: readonly string[],
  typed: MaelstromFlags,
  isGiven: IsGiven,
): Plan {
  refuseOthers('submission', typed, ['maelstrom']);
  const { folder, manifest } = submission;
  const { run, workload, nodes } = manifest;
  const flags = {
    ...typed,
    ...(typed.workload === undefined && workload !== undefined && { workload }),
    ...(typed.nodes === undefined && nodes !== undefined && { nodes }),
  };
  const named = { program: folder, isSubmission: true as const, args };
  return planProgram({ command: [...run, ...args], submission, named }, flags, isGiven);
}

interface Program {
  readonly command: readonly string[];
  readonly submission?: MaelstromSubmission;
  readonly named: Pick<MaelstromProgram, 'program' | 'isSubmission' | 'args'>;
}

function planProgram({ command, submission, named }: Program, typed: MaelstromFlags, isGiven: IsGiven): Plan {
  const challenge = typed.challenge === undefined ? null : choose('challenge', challenges, typed.challenge);
  const flags = challenge === null ? typed : setBy(challenge, typed, isGiven);
  flags.failIf.forEach(thresholdIn);
  const dialect = claiming(flags.guarantee, dialectNamed(flags.workload));
  const topology = topologyNamed(flags.topology ?? topologyUsual);
  const model = systemOf(dialect, submission?.manifest.durable === true);
  const plan = planFor(
    {
      model,
      bug: null,
      offering: model,
      profileOf: () => profileOf(dialect),
      survived: (options) => survivedBy(model, options),
      refuseFaults,
      named: () => ({
        maelstrom: {
          ...{ ...named, workload: dialect.name, topology },
          ...(challenge !== null && { challenge: challenge.name }),
          ...(flags.failIf.length > 0 && { failIf: flags.failIf }),
          claim: dialect.claim,
        },
      }),
    },
    {
      ...flags,
      workload: dialect.workload,
      rate: flags.rate ?? rateUsual,
      ...(flags.latency !== undefined && { latency: latencyOf(flags.latency, flags.latencyDist) }),
    },
  );
  const { config } = plan;
  const isHasty = dialect.isImpatient === true && config.latency === undefined;
  const start = async (folder: string, signal: AbortSignal): Promise<Started> => {
    const { startMaelstrom } = await import('./start.ts');
    const wanted = { dialect, command, topology, config, folder, signal };
    const { cluster, client } = await startMaelstrom({ ...wanted, ...(submission && { submission }) });
    const warnings = async (): Promise<readonly string[]> => [
      ...(flags.workload === undefined ? [`no --workload was given, so it is ${dialect.name}`] : []),
      ...(await client.problems()),
    ];
    return { cluster, client, warnings, close: () => cluster.close() };
  };
  return { ...plan, others: { timings: { ...timings, ...(!isHasty && patient) }, start } };
}

function setBy(
  { name: _name, title: _title, failIf: _failIf, ...wanted }: Challenge,
  flags: MaelstromFlags,
  isGiven: IsGiven,
): MaelstromFlags {
  const set = Object.entries(wanted).filter(([flag]) => !isGiven(flag));
  return { ...flags, ...Object.fromEntries(set) };
}

/** What the run took, held against what was asked for. */
export function withTraffic(results: Results, { maelstrom }: Pick<RunConfig, 'maelstrom'>): Results {
  if (maelstrom === undefined) return results;
  const challenge = challenges.find(({ name }) => name === maelstrom.challenge);
  const traffic = trafficOf(results);
  const asked = [...(maelstrom.failIf ?? []), ...(challenge?.failIf ?? [])];
  const missed = missedOf(traffic, asked.map(thresholdIn));
  const isSolved = results.valid === true && missed.length === 0;
  return {
    ...results,
    traffic: {
      ...traffic,
      ...(missed.length > 0 && { missed }),
      ...(challenge && { challenge: { name: challenge.name, title: challenge.title, isSolved } }),
    },
  };
}

/** Maelstrom's latencies are in milliseconds, and have no unit. */
function latencyOf(latency: string, distribution: string | undefined): string {
  const known = /^[\d.]+$/.test(latency) ? `${latency}ms` : latency;
  return distribution === undefined ? known : `${distribution}:${known}`;
}

/** By Maelstrom's name, or by ours. */
function dialectNamed(name = 'lin-kv'): Dialect {
  return (
    dialects.find(({ workload }) => workload === name) ?? choose('workload of Maelstrom', dialects, name)
  );
}

/** Nobody claims more than was asked for; a level that there is not is refused with the other flags. */
function claiming(asked: string | undefined, dialect: Dialect): Dialect {
  const level = guarantees.find((each) => each === asked);
  if (level === undefined) return dialect;
  return { ...dialect, claim: { ...dialect.claim, guarantees: [level], because: 'it was asked for' } };
}

function topologyNamed(name: string): Topology {
  return choose(
    'topology',
    topologies.map((one) => ({ name: one })),
    name,
  ).name;
}

function refuseFaults(faults: readonly string[]): void {
  const impossible = faults.filter((name) => faultsOf('clocks', 'disks', 'members').includes(name));
  if (impossible.length > 0)
    throw new UsageError(`${impossible.join(', ')} cannot be injected into a program written for Maelstrom`);
}

function refuseOthers(flag: string, flags: MaelstromFlags, more: readonly (keyof MaelstromFlags)[]): void {
  const others = ([...more, 'model', 'system', 'test', 'bug', 'sandbox'] as const).filter(
    (other) => flags[other] !== undefined,
  );
  if (others.length > 0)
    throw new UsageError(`--${flag} excludes ${others.map((other) => `--${other}`).join(', ')} here`);
  if (flags.network !== 'links')
    throw new UsageError('programs written for Maelstrom have no network: leave out --network');
}
