/**
 * Parses `--sweep r=1..n` and `--sweep reads=lease,leader`. A bound can name an option that is swept earlier, so ranges are
 * expanded only when the earlier values are known.
 */
import { closest } from '../../base/closest.ts';
import { UsageError } from '../../contract/exit.ts';

export interface Sweep {
  readonly option: string;
  /** Single values, or inclusive ranges of integers. */
  readonly items: readonly (string | { readonly from: string; readonly to: string })[];
}

/** A longer range is probably a typo. */
const valuesMax = 100;

/** Throws UsageError for a syntax error, or an option that is swept twice. */
export function parseSweeps(texts: readonly string[]): readonly Sweep[] {
  const sweeps = texts.map(parseSweep);
  const duplicate = sweeps.find(
    ({ option }, at) => sweeps.findIndex((other) => other.option === option) < at,
  );
  if (duplicate)
    throw new UsageError(
      `--sweep ${duplicate.option} is given twice. List all values in one flag, such as --sweep ${duplicate.option}=1,3`,
    );
  return sweeps;
}

function parseSweep(text: string): Sweep {
  const [, option, values] = /^\s*([\w-]+)\s*=(.*)$/.exec(text) ?? [];
  if (option === undefined || values === undefined || values.trim() === '')
    throw new UsageError(
      `--sweep '${text}' is not of the form option=values. Examples: r=1..3, w=1..n, reads=lease,leader`,
    );
  const items = values.split(',').map((item) => item.trim());
  if (items.includes('')) throw new UsageError(`--sweep '${text}' has an extra comma`);
  const other = items.find((item) => /^[\w-]+\s*=/.test(item));
  if (other !== undefined)
    throw new UsageError(
      `--sweep '${text}' names two options. Give the second one its own flag: --sweep ${other}`,
    );
  return { option, items: items.map((item) => itemOf(item, option)) };
}

function itemOf(item: string, option: string): Sweep['items'][number] {
  const [, low, high] = /^(\d+)\s*(?:-|:|…|\.{3,})\s*(\w+)$/.exec(item) ?? [];
  if (low !== undefined && high !== undefined)
    throw new UsageError(`--sweep ${option}=${item}: write a range with two dots: ${option}=${low}..${high}`);
  const [, from, to] = /^(.*?)\.\.(.*)$/.exec(item)?.map((part) => part.trim()) ?? [];
  if (from === undefined || to === undefined) return item;
  if (from === '' || to === '')
    throw new UsageError(`--sweep ${option}=${item} is missing a bound. Example: ${option}=1..3`);
  if (Number(from) > Number(to))
    throw new UsageError(
      `--sweep ${option}=${item} is an empty range. Put the smaller number first: ${option}=${to}..${from}`,
    );
  return { from, to };
}

/**
 * The distinct values of a sweep, in the order given. `known` holds the numbers that bounds can refer to, and `later`
 * the options that are swept after this one.
 */
export function valuesOf(
  { option, items }: Sweep,
  known: Readonly<Record<string, string | number>>,
  later: readonly string[],
): readonly string[] {
  const bound = (text: string): number => {
    if (/^\d+$/.test(text)) return Number(text);
    const value = known[text];
    if (later.includes(text))
      throw new UsageError(
        `--sweep ${option} refers to ${text}, which is swept later: put --sweep ${text} first`,
      );
    if (typeof value === 'number') return value;
    const names = Object.keys(known).filter((name) => typeof known[name] === 'number');
    const nearest = closest(text, names);
    throw new UsageError(
      `--sweep ${option} has the bound '${text}', which is neither a whole number nor a numeric option` +
        (nearest === null ? `. Examples: 1..3, 1..nodes` : `. Did you mean '${nearest}'?`),
    );
  };
  const values = items.flatMap((item) => {
    if (typeof item === 'string') return isNumberIn(known, item) ? [String(known[item])] : [item];
    const [from, to] = [bound(item.from), bound(item.to)];
    if (to - from >= valuesMax)
      throw new UsageError(
        `--sweep ${option}=${item.from}..${item.to} has ${to - from + 1} values; the limit is ${valuesMax}`,
      );
    return Array.from({ length: Math.max(0, to - from + 1) }, (_, at) => String(from + at));
  });
  return [...new Set(values)];
}

/** `w=n` means the value of n. This is unambiguous, because no option has a choice named like a numeric option. */
function isNumberIn(known: Readonly<Record<string, string | number>>, name: string): boolean {
  return Object.hasOwn(known, name) && typeof known[name] === 'number';
}
