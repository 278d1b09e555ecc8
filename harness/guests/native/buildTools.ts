/** Refuses compilers, which would run again at each start of each node and without their caches, and says what to run instead. */
import { readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { message } from '../../contract/messages/index.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import { Unsupported } from '../machine.ts';

/** A `go run` or `cargo run`, as two steps. */
interface Steps {
  /** The words after `run` that are not the program's own arguments. */
  readonly replaced: readonly string[];
  /** The words after `build`. */
  readonly options: readonly string[];
  readonly executable: string;
}

const goFlagWithValue = /^--?(tags|mod|modfile|ldflags|gcflags|asmflags|buildmode|overlay|pgo|p)$/;
const cargoFlagWithValue =
  /^(-[pFjZ]|--(bin|example|package|features|jobs|profile|target|target-dir|manifest-path|color|config))$/;

export function isBuildTool(path: string): boolean {
  return /^(go|cargo|rustc|cc|gcc|g\+\+|clang|javac|mvnw?|gradlew?|sbt|lein)$/.test(basename(path));
}

/** The command runs in the real `folder`, which is this `subfolder` of the program's. */
export function refuseBuildTool(command: readonly string[], folder: string, subfolder = '.'): never {
  const [path = '', verb, ...words] = command;
  const program = basename(path);
  if (verb !== 'run' || (program !== 'go' && program !== 'cargo'))
    throw new Unsupported(message('build-tool-in-node', { program }));
  const { replaced, options, executable } = program === 'go' ? goSteps(words) : cargoSteps(words, folder);
  const build = [...(subfolder === '.' ? [] : ['env', '-C', subfolder]), program, 'build', ...options];
  throw new Unsupported(
    message('compiles-at-start', {
      command: shellCommand([program, verb, ...replaced]),
      build: `[${build.map((word) => JSON.stringify(word)).join(', ')}]`,
      executable,
    }),
  );
}

/** The flags are followed by one package, or by source files. */
function goSteps(words: readonly string[]): Steps {
  let end = leadingFlags(words, goFlagWithValue).length + 1;
  while (words[end]?.endsWith('.go') === true) end++;
  const replaced = words.slice(0, end);
  return { replaced, options: ['-o', 'node.bin', ...replaced], executable: './node.bin' };
}

function cargoSteps(words: readonly string[], folder: string): Steps {
  const flags = leadingFlags(words, cargoFlagWithValue);
  const parts = flags.flatMap((word) => word.split('='));
  const valueOf = (flag: string): string | undefined => parts.find((_, at) => parts[at - 1] === flag);
  const example = valueOf('--example');
  const name =
    (example === undefined ? valueOf('--bin') : join('examples', example)) ??
    valueOf('--package') ??
    valueOf('-p') ??
    defaultBinaryOf(resolve(folder, valueOf('--manifest-path') ?? 'Cargo.toml'));
  const isRelease = flags.includes('--release') || flags.includes('-r');
  const profile = valueOf('--profile')?.replace(/^dev$/, 'debug') ?? (isRelease ? 'release' : 'debug');
  const output = valueOf('--target-dir');
  return {
    replaced: words[flags.length] === '--' ? [...flags, '--'] : flags,
    // A workspace or the user's settings could put it elsewhere.
    options: output === undefined ? [...flags, '--target-dir', 'target'] : flags,
    executable: join(output ?? 'target', valueOf('--target') ?? '', profile, name),
  };
}

function defaultBinaryOf(manifest: string): string {
  const text = orElse(() => readFileSync(manifest, 'utf8'), '');
  const [, name = 'NAME'] =
    /^default-run *= *["']([\w-]+)/m.exec(text) ??
    /^\[\[bin\]\][^]*?^name *= *["']([\w-]+)/m.exec(text) ??
    /^name *= *["']([\w-]+)/m.exec(text) ??
    [];
  return name;
}

function leadingFlags(words: readonly string[], withValue: RegExp): readonly string[] {
  let end = 0;
  while (/^--?\w/.test(words[end] ?? '')) end += withValue.test(words[end]!) ? 2 : 1;
  return words.slice(0, end);
}
