/**
 * Validates the options of `runTest`, which may come from untyped JavaScript. Names, such as the model's, are checked
 * later, during planning.
 */
import { isLanguage, languageCodes } from '../contract/language.ts';
import { unknownName } from '../text/choice.ts';
import { UsageError } from '../contract/exit.ts';
import {
  perNodeConcurrency,
  runLimits,
  type RunSettings,
  type RunTestOptions,
} from '../contract/runOptions.ts';
import { withoutFile } from '../latency/file.ts';

interface Rule {
  readonly expected: string;
  /** The value converted for `RunSettings`, or undefined if it is invalid. */
  readonly parse: (value: unknown) => unknown;
}

const isString = (value: unknown): value is string => typeof value === 'string';
const isStringArray = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every(isString);
const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  Object.prototype.toString.call(value) === '[object Object]';

function rule(expected: string, isValid: (value: unknown) => boolean): Rule {
  return { expected, parse: (value) => (isValid(value) ? value : undefined) };
}

function wholeNumber([min, max]: readonly [number, number]): Rule {
  return rule(
    `a whole number from ${min} to ${max}`,
    (value) => typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max,
  );
}

function seconds(max: number): Rule {
  return rule(
    `a number of seconds above 0, at most ${max}`,
    (value) => typeof value === 'number' && value > 0 && value <= max,
  );
}

const text = rule('a string', isString);
const strings: Rule = {
  expected: 'an array of strings',
  parse: (value) => (isString(value) ? [value] : isStringArray(value) ? value : undefined),
};
const clients = wholeNumber(runLimits.concurrency);

const rules: Readonly<Record<keyof RunTestOptions, Rule>> = {
  ...{
    model: text,
    bug: text,
    submission: text,
    manifest: text,
    system: text,
    maelstrom: text,
    args: strings,
  },
  ...{ bin: text, topology: text, challenge: text, failIf: strings, latencyDist: text },
  latency: { ...text, parse: (value) => (isString(value) ? text.parse(withoutFile(value)) : undefined) },
  ...{ workload: text, test: text, schedule: text, network: text, guarantee: text, out: text },
  testFolder: text,
  set: {
    expected: `an object such as { reads: 'leader' }, or an array such as ['reads=leader']`,
    parse: (value) =>
      isRecord(value)
        ? Object.entries(value).map((pair) => pair.map(String).join('='))
        : strings.parse(value),
  },
  faults: {
    expected: `an array of fault names, 'all' or 'none'`,
    parse: (value) => (isStringArray(value) ? value.join(',') || 'none' : text.parse(value)),
  },
  rules: {
    expected: 'an object, or its JSON',
    parse: (value) => (isRecord(value) ? JSON.stringify(value) : text.parse(value)),
  },
  concurrency: {
    expected: `${clients.expected}, or a multiple of the node count, such as '2n'`,
    parse: (value) => (isString(value) && perNodeConcurrency.test(value) ? value : clients.parse(value)),
  },
  nodes: wholeNumber(runLimits.nodes),
  rate: wholeNumber(runLimits.rate),
  seed: wholeNumber(runLimits.seed),
  repeat: wholeNumber(runLimits.repeat),
  timeLimit: seconds(runLimits.timeLimit),
  faultInterval: seconds(runLimits.faultInterval),
  language: rule(languageCodes.join(' or '), (value) => isString(value) && isLanguage(value)),
  hostFaults: rule('true or false', (value) => typeof value === 'boolean'),
  tornWrites: rule('true or false', (value) => typeof value === 'boolean'),
  sandbox: rule('true or false', (value) => typeof value === 'boolean'),
  // Test runners have their own globals, so `instanceof AbortSignal` would reject valid signals.
  signal: rule(
    'an AbortSignal',
    (value) => typeof (value as AbortSignal | null)?.throwIfAborted === 'function',
  ),
  onProgress: rule('a function', (value) => typeof value === 'function'),
};

/** Throws UsageError. The result is plain JSON, without undefined fields. */
export function settingsOf(options: RunTestOptions): RunSettings {
  if (!isRecord(options))
    throw new UsageError(`runTest needs an object of options, such as { model: 'raft' }`);
  const entries = Object.entries(options)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => [name, parse(name, value)] as const);
  return Object.fromEntries(entries.filter(([name]) => name !== 'signal' && name !== 'onProgress'));
}

function parse(name: string, value: unknown): unknown {
  if (!Object.hasOwn(rules, name)) throw unknownName('option', Object.keys(rules), name);
  const { expected, parse } = rules[name as keyof RunTestOptions];
  const parsed = parse(value);
  if (parsed !== undefined) return parsed;
  throw new UsageError(`${name} must be ${expected}, not ${describe(value)}`);
}

function describe(value: unknown): string {
  if (isString(value)) return `'${value}'`;
  if (Array.isArray(value)) return `[${value.map(describe).join(', ')}]`;
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}
