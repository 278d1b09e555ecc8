/** Parsers for numeric flags. */
import { InvalidArgumentError } from 'commander';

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

/** Parses a positive number of seconds, fractions allowed. */
export function seconds(max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (text.trim() === '' || !(value > 0) || value > max) {
      throw new InvalidArgumentError(`Expected a number of seconds above 0, at most ${max}.`);
    }
    return value;
  };
}

/** Collects the values of a repeatable flag. */
export function repeated(value: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, value];
}
