/** Starts the process of a host, in a sandbox or not. Its pipes have no names by then, so it leaves nothing on disk. */
import { spawn, type ChildProcess, type StdioOptions } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Socket } from 'node:net';
import { homedir, tmpdir } from 'node:os';
import { basename, dirname, join, relative } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { guestProgram } from '../../build/processes.ts';
import { projectFile } from '../../build/projectFile.ts';
import { message } from '../../contract/messages/index.ts';
import {
  bubblewrapPrefix,
  isAlwaysExposed,
  machineHiding,
  maskedFolders,
  nodeLimits,
  passwdEntry,
} from '../../runtime/sandbox/bubblewrap.ts';
import { outsideLinkIn } from '../../runtime/sandbox/outsideLinks.ts';
import { scopeOf } from '../../runtime/sandbox/packageScope.ts';
import { contains, programFolders, toolFolders } from '../../runtime/sandbox/toolFolders.ts';
import { userPackages } from '../../runtime/sandbox/userPackages.ts';
import { Unsupported } from '../machine.ts';
import { makePipes, PipePair } from '../pipePair.ts';
import type { Isolation } from '../transport.ts';
import { descriptors } from './protocol.ts';

export interface HostPlace {
  readonly isolation: Isolation;
  /** The program's folder, which a sandbox shows read-only. */
  readonly folder: string;
  /** The folder that was submitted, which is another if the program has been built. */
  readonly submitted: string;
  /** The first words of the commands, whose installations a sandbox shows. */
  readonly interpreters: readonly string[];
}

export interface SpawnedHost {
  readonly child: ChildProcess;
  readonly pipes: PipePair;
  /** Its last lines, once it has ended. */
  readonly stderr: Promise<string>;
}

interface Invocation {
  readonly command: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** The content of the descriptors that follow the pipes. */
  readonly texts: readonly string[];
}

/** GC helper threads cost more than they save. */
const nodeFlags = ['--single-threaded-gc'];
/** They affect how programs format dates and numbers, which must not depend on the sandbox. */
const inherited = /^(PATH|TZ|LANG|LC_\w+)$/;

/** A sandbox also has the `shown` folders, read-only. Throws Unsupported or HarnessError. */
export async function spawnHost(place: HostPlace, shown: readonly string[]): Promise<SpawnedHost> {
  const main = await guestProgram('hostMain');
  const plain = { command: [process.execPath, ...nodeFlags, main], env: process.env, texts: [] };
  const own = [...ownFiles(main), ...shown];
  const { child, pipes } = spawnWithPipes(
    place.isolation === 'sandbox' ? sandboxed(plain, own, place) : plain,
  );
  let tail = '';
  const stderr = new Promise<string>((resolve) => {
    child.on('error', ({ message }) => resolve(message)).on('close', () => resolve(tail.trim()));
  });
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (tail = (tail + text).slice(-2000)));
  return { child, pipes, stderr };
}

/** Lets the worker end while the host runs. */
export function unref({ child }: SpawnedHost): void {
  child.unref();
  (child.stderr as Socket | null)?.unref();
}

/** The manifest's variables are left out: they would act on the programs that set up the sandbox. */
function sandboxed({ command }: Invocation, own: readonly string[], place: HostPlace): Invocation {
  const folder = realpathSync(place.folder);
  const machine = machineHiding([dirname(folder), dirname(place.submitted)]);
  const installations = place.interpreters
    .filter((path) => !path.includes('/') || basename(dirname(path)) === 'bin')
    .flatMap((path) => programFolders(path, machine));
  const readable = [folder, place.folder, ...installations, ...own];
  requireShowable(folder, [...readable, ...toolFolders(machine)]);
  const scope = join(dirname(folder), 'package.json');
  const texts = {
    '/etc/passwd': passwdEntry,
    ...(!isAlwaysExposed(scope, maskedFolders(machine)) && {
      [scope]: JSON.stringify(scopeOf(dirname(folder))),
    }),
  };
  const files = Object.keys(texts).flatMap((path, at) => [
    '--ro-bind-data',
    String(descriptors.output + 1 + at),
    path,
  ]);
  const program = { command, workingDirectory: folder, readable, writable: [], network: 'none' } as const;
  const kept = Object.entries(process.env).filter(([name]) => inherited.test(name));
  return {
    command: [...bubblewrapPrefix(program, { machine, limits: nodeLimits, files }), ...command],
    env: { ...userPackages(process.env, machine.home), ...Object.fromEntries(kept), HOME: '/tmp' },
    texts: Object.values(texts),
  };
}

function requireShowable(folder: string, shown: readonly string[]): void {
  const shared = [homedir(), tmpdir()].map((path) => orElse(() => realpathSync(path), path));
  if (shared.some((path) => contains(folder, path)))
    throw new Unsupported(message('sandboxed-in-shared-folder', { folder }));
  // A real node gets a copy of such a file, so the program would be blamed for its absence.
  const link = outsideLinkIn(folder, shown);
  if (link !== undefined) throw new Unsupported(message('sandboxed-link', { link: relative(folder, link) }));
}

function ownFiles(main: string): readonly string[] {
  // A package manager may keep it outside the folders that Node searches.
  const bundler = orElse(() => [dirname(createRequire(main).resolve('esbuild/package.json'))], []);
  return [main, projectFile('harness/guests'), ...bundler];
}

function spawnWithPipes({ command, env, texts }: Invocation): Pick<SpawnedHost, 'child' | 'pipes'> {
  const [program = '', ...args] = command;
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-host-'));
  const files: number[] = [];
  try {
    const path = join(folder, 'calls');
    makePipes(path);
    for (const [at, text] of texts.entries()) {
      writeFileSync(join(folder, String(at)), text);
      files.push(openSync(join(folder, String(at)), 'r'));
    }
    let child!: ChildProcess;
    const pipes = PipePair.offer(path, (input, output) => {
      rmSync(folder, { recursive: true });
      const stdio: StdioOptions = ['ignore', 'ignore', 'pipe', input, output, ...files];
      // In its own session, so that it has no terminal to type into.
      child = spawn(program, args, { env, detached: true, stdio });
    });
    return { child, pipes };
  } finally {
    for (const descriptor of files) closeSync(descriptor);
    rmSync(folder, { recursive: true, force: true });
  }
}
