/** Runs one Python program, in the simulator or for real. */
import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { nodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';
import type { InternalFailure } from '../../../../harness/contract/results.ts';
import type { Interruption } from '../../../../harness/contract/source.ts';
import { closeForkServers } from '../../../../harness/guests/python/language.ts';
import { ProgramSimulator } from '../../../../harness/guests/simulateProgram.ts';
import { SocketTransport } from '../../../../harness/guests/sockets/socketTransport.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { Trace } from '../../../../harness/simulator/trace.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';

export interface Program {
  readonly folder: string;
  readonly command: readonly string[];
  readonly stdin?: string;
  readonly env?: Readonly<Record<string, string>>;
}

export interface Outcome {
  readonly stdout: string;
  readonly stderr: string;
  readonly failure: InternalFailure | null;
  readonly hash: string;
  /** Empty unless a storm ended the run. */
  readonly storm: string;
  readonly warnings: readonly string[];
  readonly interruptions: readonly Interruption[];
}

const node = nodeId(1);
/** Debian's packages are for its own interpreter. The variable selects another version. */
const candidates = [process.env['ORDEAL_TEST_PYTHON'] ?? '/usr/bin/python3', 'python3'];
const found = new Map<string, string | undefined>();

/** An interpreter that has these modules, if there is one. */
export function pythonWith(...modules: readonly string[]): string | undefined {
  const check = `import importlib.util as u, sys; sys.exit(sys.hexversion < 0x3090000 or not all(map(u.find_spec, sys.argv[1:])))`;
  const key = modules.join();
  if (!found.has(key))
    found.set(
      key,
      candidates.find((python) => spawnSync(python, ['-c', check, ...modules]).status === 0),
    );
  return found.get(key);
}

/** For `needs`. */
export function missingPython(...modules: readonly string[]): readonly string[] {
  const packages = ['python3', ...modules.map((name) => `python3-${name}`)].join(' ');
  return pythonWith(...modules) === undefined ? [`Python (apt-get install ${packages})`] : [];
}

/**
 * Runs the program once for each seed, until it exits. Every third seed pre-empts threads. The node's own port never
 * opens, which ends the run after a minute.
 */
export async function simulated(
  program: Program,
  seeds: readonly number[] = [1],
  { hasFreeOutput = false, holdsThreads = false } = {},
): Promise<Outcome[]> {
  const { folder, command, stdin = '', env = {} } = program;
  const simulator = new ProgramSimulator({
    ...{ folder, isResizable: false, readyMs: 60_000 },
    programOf: () => ({ command, stdin, env }),
    connect: (parts) =>
      new SocketTransport(parts, new Map([[node, { host: '127.0.0.1', address: '127.0.0.1', port: 1 }]])),
  });
  const outcomes: Outcome[] = [];
  try {
    for (const seed of seeds) {
      const trace = new Trace();
      const personality = { ...quietPersonality, preempts: seed % 3 === 0, hasFreeOutput };
      const setup = { run: { on: () => [], holdsThreads }, personality, limitMs: 1000, trace };
      const config = { timeLimitSeconds: 1, schedule: [] } as unknown as RunConfig;
      const {
        failure,
        hash,
        warnings = [],
        storm = '',
      } = await simulator.simulate(config, [node], {
        ...setup,
        prng: createPrng(seed),
      });
      const { logs, source } = trace.recorded();
      const textOf = (name: string): string =>
        logs.flatMap(({ stream, text }) => (stream === name ? [text] : [])).join('');
      outcomes.push({
        stdout: textOf('stdout'),
        stderr: textOf('stderr'),
        failure,
        hash,
        storm: inEnglish(storm),
        warnings: warnings.map(inEnglish),
        interruptions: source?.interruptions ?? [],
      });
    }
  } finally {
    await closeForkServers();
  }
  return outcomes;
}

/** Rejects unless the program exits with code 0. */
export function printedForReal(program: Program): Promise<string> {
  const { folder, command, stdin } = program;
  const [python = '', ...args] = command;
  const env = {
    PATH: process.env['PATH'],
    PYTHONUNBUFFERED: '1',
    PYTHONDONTWRITEBYTECODE: '1',
    ...program.env,
  };
  return new Promise((resolve, reject) => {
    const child = execFile(python, args, { cwd: folder, env, timeout: 60_000 }, (error, stdout) =>
      error === null ? resolve(stdout) : reject(new Error(error.message)),
    );
    child.stdin?.end(stdin);
  });
}

export function withFiles<T>(
  files: Readonly<Record<string, string>>,
  use: (folder: string) => T | Promise<T>,
): Promise<T> {
  return withTemporaryFolder('ordeal-guest-', (folder) => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text, { mode: 0o755 });
    }
    return use(realpathSync(folder));
  });
}

/** Simulates `node.py` with this text. */
export function simulatedSource(source: string, seeds?: readonly number[]): Promise<Outcome[]> {
  const command = [pythonWith() ?? 'python3', 'node.py'];
  return withFiles({ 'node.py': source }, (folder) => simulated({ folder, command }, seeds));
}
