/**
 * Detects a missing `--`, as in `npm run jepsen --model raft`, where npm consumes the flags and passes on only
 * `raft`. npm records the flags in the environment (their names, but not their order and rarely their values), which
 * is enough to report the mistake and suggest the correct command.
 */
import type { Option } from 'commander';

/** npm's own flags, whose presence in the environment does not indicate a mistake. */
const npmFlags = new Set(['json', 'help', 'version', 'yes', 'force', 'silent', 'quiet', 'verbose', 'out']);

type Flag = Pick<Option, 'long' | 'required' | 'parseArg' | 'flags'>;

const nameOf = (flag: Flag): string => flag.long?.slice(2) ?? '';
const isNumeric = (flag: Flag): boolean => flag.parseArg !== undefined && !/[=|]/.test(flag.flags);

/**
 * The corrected command if npm swallowed any of these flags, otherwise null. `rest` holds the arguments that arrived.
 * A value that cannot be matched to its flag is shown as a placeholder.
 */
export function correctedLine(
  script: string,
  flags: readonly Flag[],
  rest: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
): string | null {
  const recorded = (flag: Flag): string | undefined =>
    environment[`npm_config_${nameOf(flag).replaceAll('-', '_')}`];
  const swallowed = flags.filter((flag) => !npmFlags.has(nameOf(flag)) && recorded(flag) !== undefined);
  if (swallowed.length === 0) return null;
  const numbers = rest.filter((word) => /^-?[\d.]+(ms|s|m|min|h)?$/.test(word));
  const words = rest.filter((word) => !numbers.includes(word));
  const unresolved = swallowed.filter((flag) => flag.required && ['true', ''].includes(recorded(flag) ?? ''));
  const valueOf = (flag: Flag): string => {
    if (!unresolved.includes(flag)) return recorded(flag) ?? '';
    const candidates = unresolved.filter((other) => isNumeric(other) === isNumeric(flag));
    const values = isNumeric(flag) ? numbers : words;
    // A value can be matched only if there is exactly one candidate flag and one candidate value.
    return candidates.length === 1 && values.length === 1
      ? (values[0] ?? '')
      : (/<.*>/.exec(flag.flags)?.[0] ?? '');
  };
  const typed = swallowed.map((flag) =>
    flag.required ? `--${nameOf(flag)} ${valueOf(flag)}` : `--${nameOf(flag)}`,
  );
  return `npm run ${script} -- ${typed.join(' ')}`;
}
