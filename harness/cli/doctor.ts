/** `ordeal doctor`: checks this machine's capabilities, and explains their effect on runs and tests. With a folder, it checks the connection to that program. */
import { closeSync, fdatasyncSync, openSync, writeSync } from 'node:fs';
import { availableParallelism, loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { Command } from 'commander';
import { legible } from '../../reports/data/text.ts';
import type { ConnectionCheck } from '../engine/connectionCheck.ts';
import { askWorker } from '../engine/worker.ts';
import { installation } from '../guests/native/installation.ts';
import { compileUnplug } from '../runtime/power/unplug.ts';
import { faketimeLibrary } from '../runtime/process/faketime.ts';
import { freePort } from '../runtime/process/freePort.ts';
import { runAlone } from '../runtime/process/job.ts';
import { whyNoNamespaces, whyNoSandbox } from '../runtime/netns/machine.ts';
import { findProgram } from '../runtime/netns/systemPath.ts';
import { withTemporaryFolder } from '../runtime/temporaryFolder.ts';
import { databases } from '../targets/database/index.ts';
import { whyNoDownloads } from '../targets/submission/downloads.ts';
import { isLinux, requirePosix, stateOf } from '../runtime/platform.ts';
import { whyNotInstalled, versionOf } from '../targets/database/installed.ts';
import type { Database } from '../targets/database/database.ts';
import { HarnessError, ProgramError } from '../contract/exit.ts';
import {
  isPhrase,
  joined,
  message,
  phrase,
  phraseIn,
  phraseOfError,
  withCoded,
  type Phrase,
} from '../contract/messages/index.ts';
import type { Language } from '../contract/language.ts';
import { flag } from './sharedFlags.ts';
import { stopOnSignals } from './stopOnSignals.ts';
import { print } from './terminal.ts';
import { purposes } from './purposes.ts';

/**
 * One line of the diagnosis. `note` affects only optional features; `bad` breaks runs or invalidates measurements.
 */
interface Finding<Words = Phrase> {
  readonly name: Words;
  readonly value: Words | number | null;
  readonly state: 'good' | 'note' | 'bad';
  /** The consequence for the user. */
  readonly so: Words;
}

const syncCount = 20;
const slowSyncMs = 20;
const labelColumns = 18;

/** System programs that optional features need. */
const programs = [
  { name: 'chromium', package: 'chromium', so: message('doctor.chromium') },
  {
    name: 'cc',
    package: 'gcc',
    so: message('doctor.compiler'),
  },
] as const;

export function doctorCommand(): Command {
  return new Command('doctor')
    .description(purposes.doctor)
    .argument('[dir]', "the program's folder")
    .addOption(flag('json'))
    .action(async (folder: string | undefined, _: unknown, command: Command) => {
      // In `jepsen doctor`, the parent parses the flag before this command sees it.
      const flags = command.optsWithGlobals<{ json?: boolean }>();
      const { language } = command.opts<{ language: Language }>();
      if (folder !== undefined) return showConnection(folder, flags.json === true, language);
      const findings = await examine();
      if (flags.json === true)
        process.stdout.write(`${JSON.stringify(findings.map((each) => findingIn(each, 'en')))}\n`);
      else print(asText(findings, language));
      const bad = findings.filter(({ state }) => state === 'bad');
      if (bad.length > 0)
        throw new HarnessError(
          joined(
            bad.map(({ name, so }) => phrase`${name}: ${so}`),
            '; ',
          ),
        );
    });
}

/** Throws ProgramError if the nodes do not start. */
async function showConnection(submission: string, isJson: boolean, language: Language): Promise<void> {
  const stop = stopOnSignals(() => undefined);
  const { steps } = (await withTemporaryFolder('ordeal-doctor-', (folder) =>
    askWorker({ submission, faults: 'none' }, stop, { connection: true, folder, mayDownload: true }),
  ).finally(() => stop.release())) as ConnectionCheck;
  const text = (words: Phrase): string => phraseIn(words, isJson ? 'en' : language);
  const shown = steps.map((step) => ({ ...step, title: text(step.title), reading: text(step.reading) }));
  const lines = shown.flatMap(({ title, exchanges, reading, isRight }) => [
    `${isRight === undefined ? '-' : isRight ? '✓' : '✗'} ${title}: ${reading}`,
    ...exchanges.flatMap(({ sent, received }) => [
      `    → ${JSON.stringify(sent)}`,
      `    ← ${JSON.stringify(received)}`,
    ]),
  ]);
  process.stdout.write(`${isJson ? JSON.stringify(shown) : legible(lines.join('\n'))}\n`);
  if (steps.some(({ isRight }) => isRight === false))
    throw new ProgramError(withCoded({ kind: 'api', explanation: message('doctor.not-understood') }));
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
      message('doctor.power-loss'),
      '--faults disk',
      await whyNoPowerLoss(),
      message('doctor.can-undo'),
    ),
    isolation(
      message('doctor.tracing'),
      message('doctor.compiled'),
      await whyNoTracing(),
      message('doctor.can-trace'),
    ),
    isolation(
      message('doctor.namespaces'),
      '--network netns',
      whyNoNamespaces(),
      message('doctor.own-network'),
    ),
    isolation(message('doctor.sandbox'), '--sandbox', whyNoSandbox(), message('doctor.can-isolate')),
    isolation(
      message('doctor.downloads'),
      message('doctor.downloading-builds'),
      await withTemporaryFolder('ordeal-doctor-', (folder) => whyNoDownloads(folder, runAlone)).catch(
        phraseOfError,
      ),
      message('doctor.can-download'),
    ),
  ];
}

/** start.js has refused an older one. */
function nodeVersion(): Finding {
  return { name: 'node', value: process.version, state: 'good', so: message('doctor.supported') };
}

function cores(): Finding {
  const value = availableParallelism();
  const so = value < 2 ? message('doctor.one-core') : message('doctor.enough-cores');
  return { name: message('doctor.cores'), value, state: value < 2 ? 'note' : 'good', so };
}

function load(): Finding {
  const value = Math.round((loadavg()[0] ?? 0) * 100) / 100;
  const isHigh = value > availableParallelism();
  const so = isHigh ? message('doctor.busy') : message('doctor.idle');
  return { name: message('doctor.load'), value, state: isHigh ? 'note' : 'good', so };
}

/** Measures the median fdatasync latency. Every write that a node acknowledges waits for one. */
async function syncLatency(folder: string): Promise<Finding> {
  const name = message('doctor.sync', { folder });
  try {
    const ms = await withTemporaryFolder(resolve(folder, '.ordeal-doctor-'), medianSyncMs);
    const value = Math.round(ms * 100) / 100;
    const isSlow = value > slowSyncMs;
    const so = isSlow ? message('doctor.slow-disk') : message('doctor.fast-disk');
    return { name, value, state: isSlow ? 'note' : 'good', so };
  } catch (error) {
    return {
      name,
      value: null,
      state: 'bad',
      so: message('doctor.unwritable', { error: phraseOfError(error) }),
    };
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
    return { name: message('doctor.port'), value, state: 'good', so: message('doctor.can-listen') };
  } catch (error) {
    return { name: message('doctor.port'), value: null, state: 'bad', so: phraseOfError(error) };
  }
}

function platform(): Finding {
  const found = { name: message('doctor.platform'), value: process.platform };
  try {
    requirePosix(message('doctor.cluster'));
  } catch (error) {
    return { ...found, state: 'note', so: phraseOfError(error) };
  }
  if (isLinux) return { ...found, state: 'good', so: message('doctor.linux') };
  return {
    ...found,
    state: 'note',
    so: message('doctor.not-linux'),
  };
}

function processFiles(): Finding {
  const value = stateOf(process.pid) === null ? null : isLinux ? '/proc' : 'ps';
  const so = value === null ? message('doctor.no-process-files') : message('doctor.process-files');
  return { name: '/proc', value, state: value === null ? 'note' : 'good', so };
}

function program({ name, so, package: install }: (typeof programs)[number]): Finding {
  const value = findProgram(name);
  return {
    name,
    value,
    state: value === null ? 'note' : 'good',
    so: value === null ? message('doctor.package', { so, name: install }) : so,
  };
}

function database(definition: Database): Finding {
  const { name } = definition;
  const line = whyNotInstalled(definition);
  const use = message('doctor.only-for', { use: `--system ${name}` });
  const so = line === null ? use : phrase`${use}; ${line}`;
  return {
    name,
    value: line === null ? versionOf(definition) : null,
    state: line === null ? 'good' : 'note',
    so,
  };
}

function faketime(): Finding {
  const value = faketimeLibrary();
  const so = message('doctor.faketime');
  const name = 'libfaketime';
  if (value !== null) return { name, value, state: 'good', so };
  const remedy = isLinux ? message('doctor.package', { so, name }) : message('doctor.linux-only', { so });
  return { name, value, state: 'note', so: remedy };
}

function whyNoPowerLoss(): Promise<Phrase | null> {
  return withTemporaryFolder('ordeal-doctor-', compileUnplug).then(() => null, phraseOfError);
}

function whyNoTracing(): Promise<Phrase | null> {
  return installation().then(
    () => null,
    (error: unknown) => message('doctor.cannot-run', { what: phraseOfError(error) }),
  );
}

function isolation(name: Phrase, flag: Phrase, why: Phrase | null, good: Phrase): Finding {
  const so = why === null ? good : phrase`${message('doctor.only-for', { use: flag })}; ${why}`;
  return { name, value: why === null ? flag : null, state: why === null ? 'good' : 'note', so };
}

function findingIn({ name, value, state, so }: Finding, language: Language): Finding<string> {
  const shown = isPhrase(value) ? phraseIn(value, language) : value;
  return { name: phraseIn(name, language), value: shown, state, so: phraseIn(so, language) };
}

function asText(findings: readonly Finding[], language: Language): string {
  const marks = { good: 'ok ', note: '-  ', bad: phraseIn(message('doctor.bad'), language) };
  const lines = findings.map((finding) => {
    const { name, value, state, so } = findingIn(finding, language);
    const label = `${marks[state]} ${name}`;
    // A name with a path in it would leave no room for the second column.
    const start =
      label.length + 2 > labelColumns ? `${label}\n${' '.repeat(labelColumns)}` : label.padEnd(labelColumns);
    return `${start}${value ?? phraseIn(message('doctor.not-found'), language)}: ${so}`;
  });
  return lines.join('\n');
}
