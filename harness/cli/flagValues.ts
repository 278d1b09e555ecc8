/** Parsers for the values of flags. */
import { accessSync, constants, mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { InvalidArgumentError } from 'commander';
import { orElse } from '../base/orElse.ts';
import { messageOf } from '../contract/exit.ts';

/** A file that will be written. Its folder is created now, so that a wrong path shows before the work and not after it. */
export function outputFile(path: string): string {
  const existing = orElse(() => statSync(path), undefined);
  if (/(?:^|[/\\])$/.test(path) || existing?.isDirectory() === true)
    throw new InvalidArgumentError('Expected the name of a file, not of a folder.');
  try {
    mkdirSync(dirname(path), { recursive: true });
    accessSync(existing === undefined ? dirname(path) : path, constants.W_OK);
    return path;
  } catch (error) {
    throw new InvalidArgumentError(`${path} cannot be written: ${messageOf(error)}.`);
  }
}

/** Parses an integer option within bounds (inclusive). */
export function wholeNumber(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (!/^-?\d+$/.test(text) || value < min || value > max) {
      throw new InvalidArgumentError(`Expected a whole number from ${min} to ${max}.`);
    }
    return value;
  };
}

const unitMs = { ms: 1, s: 1000, m: 60_000, min: 60_000, h: 3_600_000 } as const;

/** The seconds in `500ms`, `1.5h` or `1m30s`. NaN if a part has no unit. */
function secondsIn(text: string): number {
  const part = /([\d.]+)\s*(ms|s|min|m|h)\s*/g;
  if (text.trim().replace(part, '') !== '') return NaN;
  let ms = 0;
  for (const [, amount, unit] of text.matchAll(part))
    ms += Number(amount) * unitMs[unit as keyof typeof unitMs];
  // Rounding removes the error of the conversion, which would show in the repeat command.
  return Number((ms / 1000).toPrecision(15));
}

/** Parses a positive duration into seconds. A bare number is in seconds already. */
export function seconds(max: number): (text: string) => number {
  return (text) => {
    const value = Number.isNaN(Number(text)) ? secondsIn(text) : Number(text);
    if (value > 0 && value <= max) return value;
    throw new InvalidArgumentError(
      `Expected a time such as 500ms, 30s or 2m, above 0 and at most ${max} seconds.`,
    );
  };
}

/** Like `seconds`, for times so long that a bare number could as well mean minutes. */
export function secondsWithUnit(max: number): (text: string) => number {
  return (text) => {
    const value = secondsIn(text);
    if (value > 0 && value <= max) return value;
    throw new InvalidArgumentError(`Expected a time such as 90m or 2h, above 0 and at most ${max / 3600}h.`);
  };
}

/** The whole hours, in seconds, that a timer can wait. Node's fire at once beyond 2^31 - 1 ms. */
export const timerSecondsMax: number = 596 * 3600;

/** Parses `i/n`, one machine's share of the work. */
export function shard(text: string): { readonly number: number; readonly of: number } {
  const [, number, of] = (/^(\d+)\/(\d+)$/.exec(text) ?? []).map(Number);
  if (number === undefined || of === undefined || number < 1 || number > of)
    throw new InvalidArgumentError('Expected i/n with i from 1 to n, such as 1/3.');
  return { number, of };
}

/** Parses a probability below 1, written as a fraction or a percentage. A bare 1 more likely means 1 % than always. */
export function probability(text: string): number {
  const [, amount, percent] = /^(.*\d)\s*(%)?$/.exec(text.trim()) ?? [];
  // Rounding removes the error of the division, which would show in the repeat command.
  const value = percent ? Number((Number(amount) / 100).toPrecision(15)) : Number(amount);
  if (!(value >= 0 && value < 1))
    throw new InvalidArgumentError('Expected a probability of at least 0 and below 1, such as 0.01 or 1%.');
  return value;
}

/** Collects the values of a repeatable flag. */
export function repeated(value: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, value];
}
