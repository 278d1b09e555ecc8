/** Sees through `env` and `sh -c`, where they only choose the folder and the variables of one program. Pure. */
import { basename, isAbsolute, join, relative, sep } from 'node:path';
import { orElse } from '../base/orElse.ts';
import { parseCommand } from '../text/commandText.ts';
import { UnsupportedInLanguage, type Origin } from './machine.ts';

/** A wrapper that does anything else is left in place. Throws Unsupported. */
export function unwrapped(origin: Origin): Origin {
  // The native guest can run the wrapper itself.
  return origin.isNative === true ? orElse(() => inside(origin), origin) : inside(origin);
}

function inside(origin: Origin): Origin {
  const [program = '', ...args] = origin.command;
  const name = basename(program);
  if (name === 'env') return unwrapped(afterEnv(args, origin));
  const isScript = /^(ba|da)?sh$/.test(name) && args.length === 2 && /^-e?c$/.test(args[0]!);
  const inner = isScript ? afterScript(args[1]!, origin) : undefined;
  return inner === undefined ? origin : unwrapped(inner);
}

function afterEnv(words: readonly string[], origin: Origin): Origin {
  const [word = '', ...rest] = words;
  if (word === '--') return afterEnv(rest, origin);
  if (word === '-C' || word === '--chdir') return afterEnv(rest.slice(1), movedTo(rest[0] ?? '', origin));
  const [, folder] = /^(?:-C|--chdir=)(.+)/.exec(word) ?? [];
  if (folder !== undefined) return afterEnv(rest, movedTo(folder, origin));
  if (word.startsWith('-')) throw new UnsupportedInLanguage(`env ${word}`);
  const [, name, value = ''] = /^(\w+)=(.*)/s.exec(word) ?? [];
  if (name === undefined) return { ...origin, command: words };
  return afterEnv(rest, { ...origin, env: { ...origin.env, [name]: value } });
}

/** Steps of `cd` and `export`, then one command. */
function afterScript(script: string, origin: Origin): Origin | undefined {
  const steps = script.trim().split(/&&|[;\n]/);
  let current = origin;
  for (const [at, step] of steps.entries()) {
    const text = expanded(step, current.env);
    const parsed = orElse(() => parseCommand(text), undefined);
    if (parsed === undefined || parsed.command[0] === 'sh' || /(^|\s)#/.test(text)) return undefined;
    const [verb, ...args] = parsed.command;
    if (at === steps.length - 1) {
      const command = verb === 'exec' ? args : parsed.command;
      return { ...current, command, env: { ...current.env, ...parsed.env } };
    }
    if (verb === 'cd' && args.length === 1) current = movedTo(args[0]!, current);
    else if (verb === 'export' && args.every((word) => /^\w+=/.test(word))) current = afterEnv(args, current);
    else break;
  }
  return undefined;
}

/** Replaces only the variables whose value is one plain word, however it is quoted. */
function expanded(step: string, env: Origin['env']): string {
  if (step.includes("'")) return step;
  return step.replaceAll(/\$(?:(\w+)|\{(\w+)(?::-)?\})/g, (use, bare: string | undefined, braced: string) => {
    const value = env[bare ?? braced] ?? '';
    return /^[\w.,:=/@+-]+$/.test(value) ? value : use;
  });
}

function movedTo(path: string, origin: Origin): Origin {
  const subfolder = isAbsolute(path) ? relative(origin.folder, path) : join(origin.subfolder ?? '.', path);
  if (subfolder.split(sep, 1)[0] === '..') throw new UnsupportedInLanguage(`cd ${path}`);
  return { ...origin, subfolder };
}
