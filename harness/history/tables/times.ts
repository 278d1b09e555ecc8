/**
 * Parses times: numbers of any size and unit, durations such as `12.5ms`, and dates. Each becomes an offset from the
 * first time, which a double holds exactly, in nanoseconds if the unit is known.
 */
import { isObject, type Json } from '../../base/json.ts';
import { keyText } from '../../specs/describe.ts';

const number = /^([+-]?\d+)(?:\.(\d+))?[NM]?$/;
/** A decimal comma, except where it could be a thousands separator. */
const withComma = /^(?![+-]?[1-9]\d{0,2},\d{3}$)([+-]?\d+),(\d+)$/;
const date =
  /^(?:(\d{4}[-/]\d\d[-/]\d\d)[T ])?(\d{1,2}):(\d\d)(?::(\d\d)(?:[.,](\d+))?)?\s*(Z|UTC|[+-]\d\d:?\d\d)?$/i;
/** `3.5.2024`: with dots, the day comes first everywhere. */
const dayFirst = /^(\d{1,2})\.(\d{1,2})\.(\d{4})(?=[T ,])[T ,]+/;
/** `12.5ms`, `1m2.5s`, as Go prints durations. */
const durations = /^\+?(?:\d+(?:\.\d+)?\s*(?:h|min|m|sec|s|ms|[uµμ]s|ns)\s*)+$/;
const duration = /(\d+)(?:\.(\d+))?\s*([a-zµμ]+)/g;
const secondsAndNanos = /^\{"(?:sec|epochSecond)\w*":(\d+),"nano\w*":(\d+)\}$/;

const second = 1_000_000_000n;
const halfDayNs = Number(12n * 3600n * second);
const units = { h: 3600n * second, min: 60n * second, s: second, ms: 1_000_000n, us: 1000n, ns: 1n };
export type TimeUnit = keyof typeof units;

const unitNames: readonly (readonly [TimeUnit, RegExp])[] = [
  ['h', /^h$/],
  ['min', /^m(?:in)?$/],
  ['s', /^(?:s|secs?|seconds)$/],
  ['ms', /^(?:ms|milli)/],
  ['us', /^(?:[uµμ]s|micro)/],
  ['ns', /^(?:ns|nano)/],
];

export const unitNamed = (name: string): TimeUnit | undefined =>
  unitNames.find(([, names]) => names.test(name))?.[0];

/** The length of a duration; undefined if it is not one, or has no unit. */
export function nanosecondsIn(cell: Json, unit: TimeUnit | undefined): number | undefined {
  const times = new Times();
  times.read('0s');
  return date.test(keyText(cell)) ? undefined : times.read(cell, unit);
}

export class Times {
  private first: bigint | undefined;
  /** Whether the times come from wall clocks: dates or Unix times. */
  isWallClock = false;
  private hasUnit: boolean | undefined;
  private hasZone: boolean | undefined;

  /** Whether the offsets are in nanoseconds. */
  get isInNs(): boolean {
    return this.hasUnit === true;
  }

  /**
   * The offset from the integer part of the first time. Undefined if this is not a time, or is not comparable with
   * the earlier ones. `unit` applies to plain numbers.
   */
  read(given: Json, unit?: TimeUnit): number | undefined {
    if (isObject(given)) {
      // Rust's Duration and SystemTime, and Java's Instant.
      const [, whole, part] = secondsAndNanos.exec(JSON.stringify(given)) ?? [];
      this.isWallClock ||= Number(whole) >= 1e9;
      return whole && part ? this.sinceNs(BigInt(whole) * second + BigInt(part)) : undefined;
    }
    const text = typeof given === 'number' ? String(given) : typeof given === 'string' ? given.trim() : '';
    const parts = number.exec(text) ?? withComma.exec(text);
    if (parts) {
      const [, whole = '0', fraction = ''] = parts;
      this.isWallClock ||= whole.length >= 10;
      if (unit !== undefined) return this.sinceNs(nanoseconds(whole, fraction, unit));
      const isZero = /^[+-]?0*$/.test(whole + fraction);
      return isZero || this.isOfKind(false)
        ? this.since(BigInt(whole), fraction, text.startsWith('-'))
        : undefined;
    }
    if (/^[+-]?\d+(?:\.\d+)?e[+-]?\d{1,3}$/i.test(text) && this.isOfKind(false))
      return Number(text) - Number((this.first ??= 0n));
    if (durations.test(text)) {
      let sum = 0n;
      for (const [, whole = '0', fraction = '', name = ''] of text.matchAll(duration))
        sum += nanoseconds(whole, fraction, unitNamed(name) ?? 'ns');
      return this.sinceNs(sum);
    }
    const clock = date.exec(
      text.replace(
        dayFirst,
        (_, day: string, month: string, year: string) =>
          `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')} `,
      ),
    );
    // 5:30 may be minutes and seconds.
    if (!clock || (clock[2]?.length === 1 && clock[4] === undefined)) return undefined;
    const [, day, hours, minutes, seconds = '00', fraction = '', zone = 'Z'] = clock;
    // A time without a zone cannot be compared with one that has a zone.
    if ((this.hasZone ??= clock[6] !== undefined) !== (clock[6] !== undefined)) return undefined;
    const offset = zone.toUpperCase() === 'UTC' ? 'Z' : zone.replace(/^([+-]\d\d):?(\d\d)$/, '$1:$2');
    this.isWallClock = true;
    const ms = Date.parse(
      `${day?.replaceAll('/', '-') ?? '1970-01-01'}T${hours?.padStart(2, '0')}:${minutes}:${seconds}${offset.toUpperCase()}`,
    );
    if (Number.isNaN(ms)) return undefined;
    const distance = this.sinceNs(nanoseconds(String(ms / 1000), fraction, 's'));
    // Without a date, a time after midnight looks like one from the previous morning.
    return day === undefined && Math.abs(distance ?? 0) > halfDayNs ? undefined : distance;
  }

  /** Times with a unit cannot be compared with times without one. */
  private isOfKind(hasUnit: boolean): boolean {
    this.hasUnit ??= hasUnit;
    return this.hasUnit === hasUnit;
  }

  private sinceNs(time: bigint): number | undefined {
    return this.isOfKind(true) ? this.since(time, '', false) : undefined;
  }

  private since(whole: bigint, fraction: string, isNegative: boolean): number {
    this.first ??= whole;
    const part = fraction === '' ? 0 : Number(`0.${fraction}`);
    return Number(whole - this.first) + (isNegative ? -part : part);
  }
}

/** Truncates to nanoseconds, which can only make operations concurrent. */
function nanoseconds(whole: string, fraction: string, unit: TimeUnit): bigint {
  const part = (BigInt(fraction.slice(0, 18).padEnd(18, '0')) * units[unit]) / 10n ** 18n;
  return BigInt(whole) * units[unit] + (whole.startsWith('-') ? -part : part);
}
