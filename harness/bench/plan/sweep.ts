/**
 * Parses `--sweep r=1..n` and `--sweep reads=lease,leader`. A bound can name an option that is swept earlier, so ranges are
 * expanded only when the earlier values are known.
 */
import { closest } from '../../base/closest.ts';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';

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
  if (duplicate) throw new UsageError(message('bench-sweep-twice', { option: duplicate.option }));
  return sweeps;
}

function parseSweep(text: string): Sweep {
  const [, option, values] = /^\s*([\w-]+)\s*=(.*)$/.exec(text) ?? [];
  if (option === undefined || values === undefined || values.trim() === '')
    throw new UsageError(message('bench-bad-sweep', { text }));
  const items = values.split(',').map((item) => item.trim());
  if (items.includes('')) throw new UsageError(message('bench-sweep-comma', { text }));
  const other = items.find((item) => /^[\w-]+\s*=/.test(item));
  if (other !== undefined) throw new UsageError(message('bench-sweep-of-two', { text, other }));
  return { option, items: items.map((item) => itemOf(item, option)) };
}

function itemOf(item: string, option: string): Sweep['items'][number] {
  const [, low, high] = /^(\d+)\s*(?:-|:|…|\.{3,})\s*(\w+)$/.exec(item) ?? [];
  if (low !== undefined && high !== undefined)
    throw new UsageError(message('bench-range-dots', { option, item, low, high }));
  const [, from, to] = /^(.*?)\.\.(.*)$/.exec(item)?.map((part) => part.trim()) ?? [];
  if (from === undefined || to === undefined) return item;
  if (from === '' || to === '') throw new UsageError(message('bench-range-open', { option, item }));
  if (Number(from) > Number(to))
    throw new UsageError(message('bench-range-empty', { option, item, to, from }));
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
    if (later.includes(text)) throw new UsageError(message('bench-sweep-order', { option, text }));
    if (typeof value === 'number') return value;
    const names = Object.keys(known).filter((name) => typeof known[name] === 'number');
    const nearest = closest(text, names);
    const hint =
      nearest === null ? message('bench-range-examples') : message('bench-did-you-mean', { nearest });
    throw new UsageError(message('bench-bad-bound', { option, text, hint }));
  };
  const values = items.flatMap((item) => {
    if (typeof item === 'string') return isNumberIn(known, item) ? [String(known[item])] : [item];
    const [from, to] = [bound(item.from), bound(item.to)];
    if (to - from >= valuesMax)
      throw new UsageError(
        message('bench-range-too-long', {
          option,
          from: item.from,
          to: item.to,
          values: to - from + 1,
          valuesMax,
        }),
      );
    return Array.from({ length: Math.max(0, to - from + 1) }, (_, at) => String(from + at));
  });
  return [...new Set(values)];
}

/** `w=n` means the value of n. This is unambiguous, because no option has a choice named like a numeric option. */
function isNumberIn(known: Readonly<Record<string, string | number>>, name: string): boolean {
  return Object.hasOwn(known, name) && typeof known[name] === 'number';
}
