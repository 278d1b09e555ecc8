/** Compiles the C parts, once for each version of their sources and of the compiler. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { projectFile } from '../../build/projectFile.ts';
import { messageOf } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { findProgram } from '../../runtime/netns/systemPath.ts';
import { Unsupported } from '../machine.ts';
import { scratchFolder } from '../scratch.ts';
import { BinaryCache } from './binaryCache.ts';
import { sharedLayout } from './sharedPage.ts';
import { sharedAddress } from './x64/layouts.ts';

/** In base64. A host is sent a copy, so no sandbox needs the cache. */
export interface Binaries {
  readonly addon: string;
  readonly vdso: string;
}

interface Recipe {
  /** Relative to this folder. */
  readonly sources: readonly string[];
  readonly args: readonly string[];
}

const addonRecipe: Recipe = {
  sources: ['tracer.c'],
  // A child of `vfork` must not run the dynamic linker.
  args: ['-shared', '-fPIC', 'tracer.c', '-pthread', '-Wl,-z,now'],
};
const vdsoRecipe: Recipe = {
  sources: ['x64/vdso.c', 'x64/vdso.ld'],
  args: [
    '-shared',
    '-fPIC',
    'x64/vdso.c',
    `-DCLOCK_ADDRESS=${sharedAddress + sharedLayout.clockAt}`,
    '-O2',
    '-s',
    '-nostdlib',
    '-fno-stack-protector',
    '-T',
    'x64/vdso.ld',
    '-Wl,--hash-style=both,-soname=linux-vdso.so.1,--build-id=none',
  ],
};
const compileTimeoutMs = 60_000;

let cache: BinaryCache | undefined;

/** There must be a compiler. Rejects with Unsupported if it fails. */
export async function binaries(): Promise<Binaries> {
  const [addon, vdso] = await Promise.all([binaryOf(addonRecipe), binaryOf(vdsoRecipe)]);
  return { addon: addon.toString('base64'), vdso: vdso.toString('base64') };
}

function binaryOf({ sources, args }: Recipe): Promise<Buffer> {
  const compiler = findProgram('cc')!;
  const pathOf = (name: string): string => projectFile(`harness/guests/native/${name}`);
  const { size, mtimeMs } = statSync(compiler);
  const hash = createHash('sha256').update(JSON.stringify([realpathSync(compiler), size, mtimeMs, args]));
  for (const name of sources) hash.update(readFileSync(pathOf(name)));
  const withPaths = args.map((arg) => (sources.includes(arg) ? pathOf(arg) : arg));
  cache ??= new BinaryCache(projectFile('node_modules/.cache/ordeal/native'));
  return cache.get(hash.digest('hex'), () => compile(compiler, withPaths));
}

async function compile(compiler: string, args: readonly string[]): Promise<Buffer> {
  const folder = mkdtempSync(join(scratchFolder('native'), 'compiling-'));
  const output = join(folder, 'binary');
  const options = { timeout: compileTimeoutMs, env: { ...process.env, TMPDIR: folder } };
  try {
    await promisify(execFile)(compiler, ['-o', output, ...args], options);
    return readFileSync(output);
  } catch (error) {
    const lines = messageOf(error).split('\n');
    throw new Unsupported(
      message('native-needs-headers', { error: lines.find((line) => line.includes('error')) ?? lines[0]! }),
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
