/** Converts a command line, as typed in a shell, to the `run` and `env` of a manifest. Pure. */
import { UsageError } from '../contract/exit.ts';

export interface ParsedCommand {
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

const word = /(?:'[^']*'|"[^"]*"|[^\s'"])+/g;
const quoted = /'([^']*)'|"([^"]*)"/g;

/**
 * Splits words, removes quotes and extracts leading assignments. A command with any other shell syntax is run with
 * `sh -c`. Throws UsageError.
 */
export function parseCommand(text: string): ParsedCommand {
  const unquoted = text.replace(
    quoted,
    (_, __, double: string | undefined) => double?.replace(/[^$`\\]/g, '') ?? '',
  );
  if (/[|&;<>()$`*~\\]/.test(unquoted)) return { command: ['sh', '-c', text], env: {} };
  if (/['"]/.test(unquoted)) throw new UsageError(`unclosed quote in the command: ${text}`);
  const words = (text.match(word) ?? []).map((each) => each.replace(quoted, '$1$2'));
  const start = words.findIndex((each) => !/^[A-Za-z_]\w*=/.test(each));
  if (start < 0)
    throw new UsageError(
      `'${text}' does not contain a program to run. Example: python3 node.py {port} {peerPorts}`,
    );
  const assignments = words
    .slice(0, start)
    .map((each) => [each.slice(0, each.indexOf('=')), each.slice(each.indexOf('=') + 1)] as const);
  return { command: words.slice(start), env: Object.fromEntries(assignments) };
}
