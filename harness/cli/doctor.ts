/** `ordeal doctor`: checks this machine's capabilities, and explains their effect on runs and tests. */
import { closeSync, fdatasyncSync, openSync, writeSync } from 'node:fs';
import { availableParallelism, loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { installation } from '../guests/native/installation.ts';
import { compileUnplug } from '../runtime/power/unplug.ts';
import { faketimeLibrary } from '../runtime/process/faketime.ts';
import { freePort } from '../runtime/process/freePort.ts';
import { whyNoNamespaces, whyNoSandbox } from '../runtime/netns/machine.ts';
import { findProgram } from '../runtime/netns/systemPath.ts';
import { withTemporaryFolder } from '../runtime/temporaryFolder.ts';
import { databases } from '../targets/database/index.ts';
import { isLinux, requirePosix, stateOf } from '../runtime/platform.ts';
import { installProblem, versionOf } from '../targets/database/installed.ts';
import type { Database } from '../targets/database/database.ts';
import { HarnessError, messageOf } from '../contract/exit.ts';
import { inEnglish, type Phrase } from '../contract/messages/index.ts';
import { flag } from './sharedFlags.ts';
import { print } from './terminal.ts';

/**
 * One line of the diagnosis. `note` affects only optional features; `bad` breaks runs or invalidates measurements.
 */
interface Finding {
  readonly name: string;
  readonly value: string | number | null;
  readonly state: 'good' | 'note' | 'bad';
  /** The consequence for the user. */
  readonly so: string;
}

/** As in package.json. */
const nodeMin = [20, 19] as const;
const syncCount = 20;
const slowSyncMs = 20;
const labelColumns = 18;

/** System programs that optional features need. */
const programs = [
  { name: 'chromium', package: 'chromium', so: 'needed only for the browser tests' },
  {
    name: 'cc',
    package: 'gcc',
    so: 'needed only for clock and disk faults on real programs, for simulating compiled programs, and for submissions in C',
  },
] as const;

export function doctorCommand(): Command {
  return new Command('doctor')
    .description('Check which features this machine supports')
    .addOption(flag('json'))
    .action(async (_: unknown, command: Command) => {
      // In `jepsen doctor`, the parent parses the flag before this command sees it.
      const flags = command.optsWithGlobals<{ json?: boolean }>();
      const findings = await examine();
      if (flags.json === true) process.stdout.write(`${JSON.stringify(findings)}\n`);
      else print(asText(findings));
      const bad = findings.filter(({ state }) => state === 'bad');
      if (bad.length > 0) throw new HarnessError(bad.map(({ name, so }) => `${name}: ${so}`).join('; '));
    });
}

async function examine(): Promise<readonly Finding[]> {
  return [
    nodeVersion(),
    platform(),
    cores(),
    load(),
    await syncLatency(tmpdir()),
    await syncLatency(process.cwd()),
    await ports(),
    processFiles(),
    ...programs.map(program),
    ...databases.map(database),
    faketime(),
    isolation(
      'power loss',
      '--faults disk',
      await whyNoPowerLoss(),
      "a program's unsynced writes can be undone",
    ),
    isolation(
      'tracing',
      'sim with compiled programs',
      await whyNoTracing(),
      'their system calls can be simulated',
    ),
    isolation(
      'namespaces',
      '--network netns',
      whyNoNamespaces(),
      'each node can get its own network namespace',
    ),
    isolation('sandbox', '--sandbox', whyNoSandbox(), 'nodes can be isolated from the rest of this machine'),
  ];
}

function nodeVersion(): Finding {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  const isOld = major < nodeMin[0] || (major === nodeMin[0] && minor < nodeMin[1]);
  return {
    name: 'node',
    value: process.version,
    state: isOld ? 'bad' : 'good',
    so: isOld ? `install Node ${nodeMin.join('.')} or newer` : 'supported',
  };
}

function cores(): Finding {
  const value = availableParallelism();
  const so =
    value < 2
      ? 'nodes and harness share one core: expect slow runs'
      : 'enough cores for a cluster and the harness';
  return { name: 'cores', value, state: value < 2 ? 'note' : 'good', so };
}

function load(): Finding {
  const value = Math.round((loadavg()[0] ?? 0) * 100) / 100;
  const isHigh = value > availableParallelism();
  const so = isHigh
    ? 'the machine is busy: latency and throughput will be inaccurate'
    : 'the load is low enough for accurate measurements';
  return { name: 'load average', value, state: isHigh ? 'note' : 'good', so };
}

/** Measures the median fdatasync latency. Every write that a node acknowledges waits for one. */
async function syncLatency(folder: string): Promise<Finding> {
  const name = `fdatasync in ${folder} (ms)`;
  try {
    const ms = await withTemporaryFolder(resolve(folder, '.ordeal-doctor-'), medianSyncMs);
    const value = Math.round(ms * 100) / 100;
    const isSlow = value > slowSyncMs;
    const so = isSlow
      ? 'the disk is slow: its latency will dominate writes and benchmarks'
      : 'no durable write can be faster than this';
    return { name, value, state: isSlow ? 'note' : 'good', so };
  } catch (error) {
    return { name, value: null, state: 'bad', so: `cannot be written: ${(error as Error).message}` };
  }
}

function medianSyncMs(folder: string): number {
  const file = openSync(join(folder, 'probe'), 'a');
  const timesMs = Array.from({ length: syncCount }, () => {
    const startedMs = performance.now();
    writeSync(file, 'x'.repeat(256));
    fdatasyncSync(file);
    return performance.now() - startedMs;
  });
  closeSync(file);
  return timesMs.sort((left, right) => left - right)[syncCount / 2] ?? 0;
}

async function ports(): Promise<Finding> {
  try {
    const value = await freePort();
    return { name: 'free port', value, state: 'good', so: 'nodes and the harness can listen on 127.0.0.1' };
  } catch (error) {
    return { name: 'free port', value: null, state: 'bad', so: (error as Error).message };
  }
}

function platform(): Finding {
  const found = { name: 'platform', value: process.platform };
  try {
    requirePosix('running a cluster');
  } catch (error) {
    return { ...found, state: 'note', so: (error as Error).message };
  }
  if (isLinux) return { ...found, state: 'good', so: 'all features are supported' };
  return {
    ...found,
    state: 'note',
    so: 'you need Linux for network namespaces, for the sandbox, for power loss, and to skew the clock of your own program',
  };
}

function processFiles(): Finding {
  const value = stateOf(process.pid) === null ? null : isLinux ? '/proc' : 'ps';
  const so =
    value === null
      ? 'Ordeal cannot confirm that a node is paused, or find processes that leave their process group'
      : 'Ordeal can confirm that a node is paused, and find processes that leave their process group';
  return { name: '/proc', value, state: value === null ? 'note' : 'good', so };
}

function program({ name, so, package: install }: (typeof programs)[number]): Finding {
  const value = findProgram(name);
  return {
    name,
    value,
    state: value === null ? 'note' : 'good',
    so: value === null ? `${so} (package ${install})` : so,
  };
}

function database(definition: Database): Finding {
  const { name } = definition;
  const line = installProblem(definition);
  const so = `needed only for --system ${name}${line === null ? '' : `; ${line}`}`;
  return {
    name,
    value: line === null ? versionOf(definition) : null,
    state: line === null ? 'good' : 'note',
    so,
  };
}

function faketime(): Finding {
  const value = faketimeLibrary();
  const so = 'needed only for clock faults on submissions and databases';
  const install = value !== null ? '' : isLinux ? ' (package libfaketime)' : ' (Linux only)';
  return { name: 'libfaketime', value, state: value === null ? 'note' : 'good', so: so + install };
}

function whyNoPowerLoss(): Promise<string | null> {
  return withTemporaryFolder('ordeal-doctor-', compileUnplug).then(() => null, messageOf);
}

function whyNoTracing(): Promise<string | null> {
  return installation().then(
    () => null,
    (error: unknown) => `it cannot run ${messageOf(error)}`,
  );
}

function isolation(name: string, flag: string, why: Phrase | null, good: string): Finding {
  const so = why === null ? good : `needed only for ${flag}; ${inEnglish(why)}`;
  return { name, value: why === null ? flag : null, state: why === null ? 'good' : 'note', so };
}

function asText(findings: readonly Finding[]): string {
  const marks = { good: 'ok ', note: '-  ', bad: 'BAD' };
  const lines = findings.map(({ name, value, state, so }) => {
    const label = `${marks[state]} ${name}`;
    // A name with a path in it would leave no room for the second column.
    const start =
      label.length + 2 > labelColumns ? `${label}\n${' '.repeat(labelColumns)}` : label.padEnd(labelColumns);
    return `${start}${value ?? 'not found'}: ${so}`;
  });
  return lines.join('\n');
}
