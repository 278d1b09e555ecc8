/**
 * Takes the values of environment variables out of what pages and feedback show, since they may be passwords. Stored runs
 * keep them, to be replayed. Pure.
 */
import { orElse } from '../base/orElse.ts';
import { shellCommand, shellQuote, typedWords } from './shellQuote.ts';

/** What is shown for the value of the variable with this name. */
type StandIn = (name: string) => string;

const ellipsis: StandIn = () => '…';

/** A value such as `{host}:{port}` has nothing to hide. */
const onlyPlaceholders = /^(?:\{[\w.]+\}|[:,/ ])*$/;

/** In a command, a variable cannot be told from an argument such as `CFLAGS=-O2`, so its name must suggest a secret. */
const secretAssignment =
  /\b((?=\w*(?:PASS|SECRET|TOKEN|KEY|CREDENTIAL|AUTH))[A-Z_][A-Z\d_]*)=(?:'[^']*'|"[^"]*"|[^\s;&|'"])+/g;

/** A copy of JSON data, such as a manifest, in which each `env` at any depth has only its names. */
export function withoutValues<Data>(data: Data, standIn: StandIn = ellipsis): Data {
  const replacer = (field: string, value: unknown): unknown => {
    if (typeof value === 'string')
      return value.replace(secretAssignment, (_, name: string) => `${name}=${standIn(name)}`);
    if (field !== 'env' || typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([name, text]) => [
        name,
        typeof text === 'string' && !onlyPlaceholders.test(text) ? standIn(name) : text,
      ]),
    );
  };
  return JSON.parse(JSON.stringify(data, replacer)) as Data;
}

/** A program's command, for a message. */
export function shownCommand(words: readonly string[]): string {
  return shellCommand(withoutValues(words));
}

/**
 * An Ordeal command whose `--rules` take their values from the reader's shell. That stops with the name of a variable that
 * is not set, so the command never runs another test than the one that it repeats.
 */
export function withValuesFromShell(command: string): string {
  const words = typedWords(command);
  const at = words.indexOf(' --rules') + 1;
  if (at === 0) return command;
  const text = words[at]!.trim().slice(1, -1).replaceAll(`'\\''`, "'");
  // Rules that already refer to the shell are no longer JSON.
  const rules = orElse((): unknown => JSON.parse(text), null);
  const marked = JSON.stringify(withoutValues(rules, (name) => `\0${name.replace(/\W/g, '_')}\0`));
  if (marked === JSON.stringify(rules)) return command;
  words[at] = ` ${shellQuote(marked).replace(/\\u0000(\w*)\\u0000/g, `'"\${$1?}"'`)}`;
  return words.join('');
}
