/** Parses and validates model options (`--set reads=follower`), and fills in defaults. */
import { closest } from '../base/closest.ts';
import { CodedError } from './exit.ts';
import { joined, message, type Phrase } from './messages/forModels.ts';
import type { OptionSpec, OptionValues, System } from './system.ts';

/** All problems with the given options, one sentence each. */
export class OptionsError extends CodedError {
  override name = 'OptionsError';
  readonly problems: readonly Phrase[];

  constructor(problems: readonly Phrase[]) {
    super(joined(problems, '\n'));
    this.problems = problems;
  }
}

type ModelWithOptions = Pick<System, 'name' | 'options'>;

export function defaultOptions(model: Pick<ModelWithOptions, 'options'>): OptionValues {
  return Object.fromEntries(generalOptions(model).map((option) => [option.name, option.default]));
}

/** The options that do not describe a deployment. */
export function generalOptions(model: Pick<ModelWithOptions, 'options'>): readonly OptionSpec[] {
  return model.options.filter(({ isDeployment }) => isDeployment !== true);
}

/** A choice between `on` and `off` is a boolean, and any other choice is the union of its values. */
type TypedValue<Spec> = Spec extends { readonly choices: readonly (infer Choice)[] }
  ? [Choice] extends ['on' | 'off']
    ? boolean
    : Choice
  : Spec extends { readonly type: 'text' }
    ? string
    : number;

/** The options as a core reads them, derived from specs that are declared `as const`. */
export type TypedOptions<Specs extends readonly OptionSpec[]> = {
  readonly [Spec in Specs[number] as Spec['name']]: TypedValue<Spec>;
};

/** Returns a function that converts validated values to their types and fills in the defaults. */
export function optionsParser<Specs extends readonly OptionSpec[]>(
  specs: Specs,
): (given: OptionValues) => TypedOptions<Specs> {
  return (given) =>
    Object.fromEntries(
      specs.map((spec) => [spec.name, typedValue(spec, given[spec.name] ?? spec.default)]),
    ) as TypedOptions<Specs>;
}

function typedValue(spec: OptionSpec, value: string | number): string | number | boolean {
  if (spec.type === 'number') return Number(value);
  if (spec.type === 'text') return value;
  return spec.choices.every((choice) => choice === 'on' || choice === 'off') ? value === 'on' : value;
}

/** Parses `name=value` pairs and fills in defaults. Throws an `OptionsError` that lists all problems. */
export function parseOptions(model: ModelWithOptions, pairs: readonly string[]): OptionValues {
  const given: Record<string, string> = {};
  const problems: Phrase[] = [];
  for (const pair of pairs) {
    const at = pair.indexOf('=');
    const name = pair.slice(0, at);
    if (at <= 0) problems.push(message('not-a-pair', { pair }));
    else if (Object.hasOwn(given, name)) problems.push(message('option-twice', { name }));
    else given[name] = pair.slice(at + 1);
  }
  return checkOptions(model, given, problems);
}

/**
 * Validates values given as JSON or text, and fills in defaults. Throws an `OptionsError` that lists all problems,
 * starting with those in `known`.
 */
export function checkOptions(
  model: ModelWithOptions,
  given: Readonly<Record<string, unknown>>,
  known: readonly Phrase[] = [],
): OptionValues {
  const problems = [...known];
  const values: Record<string, string | number> = { ...defaultOptions(model) };
  for (const [name, text] of Object.entries(given)) {
    const option = model.options.find((candidate) => candidate.name === name);
    if (option === undefined) {
      problems.push(unknownOption(model, name));
      continue;
    }
    const value = valueOf(option, text);
    if (value === null) problems.push(invalidValue(model, option, text));
    else values[name] = value;
  }
  if (problems.length > 0) throw new OptionsError(problems);
  return values;
}

function valueOf(option: OptionSpec, given: unknown): string | number | null {
  if (option.type === 'choice') {
    return typeof given === 'string' && option.choices.includes(given) ? given : null;
  }
  if (option.type === 'text') {
    const isValid = typeof given === 'string' && new RegExp(`^(?:${option.pattern})$`).test(given);
    return isValid || given === option.default ? String(given) : null;
  }
  const value = numberOf(option.unit === 'ms' ? inMs(given) : given);
  if (value === null) return null;
  return value >= option.min && value <= option.max ? value : null;
}

/** Accepts only numbers and non-blank strings, because Number('') is 0 and Number(true) is 1. */
function numberOf(given: unknown): number | null {
  const isText = typeof given === 'string' && given.trim() !== '';
  return typeof given === 'number' || isText ? Number(given) : null;
}

/** "5s" → 5000. */
function inMs(given: unknown): unknown {
  const [, amount, unit] = typeof given === 'string' ? (/^\s*([\d.]+)(ms|s)\s*$/.exec(given) ?? []) : [];
  return amount === undefined ? given : Number(amount) * (unit === 's' ? 1000 : 1);
}

function invalidValue(model: ModelWithOptions, option: OptionSpec, given: unknown): Phrase {
  const { name } = option;
  const problem = message('option-value', { name, expected: expected(option), given: JSON.stringify(given) });
  const meant = model.options.find((other) => other.replaces === name && valueOf(other, given) !== null);
  if (meant === undefined) return problem;
  return joined([problem, message('did-you-mean', { name: `${meant.name}=${String(given)}` })], '; ');
}

function expected(option: OptionSpec): Phrase {
  if (option.type === 'text') return option.form;
  return option.type === 'choice'
    ? message('one-of', { choices: option.choices.join(', ') })
    : message('number-between', {
        min: option.min,
        max: option.max,
        unit: option.unit === 'ms' ? message('in-ms') : '',
      });
}

function unknownOption(model: ModelWithOptions, name: string): Phrase {
  const names = model.options.map((option) => option.name);
  if (names.length === 0) return message('no-options', { model: model.name, name });
  const suggestion = closest(name, names);
  const hint =
    suggestion === null
      ? message('it-has', { names: names.join(', ') })
      : message('did-you-mean', { name: `"${suggestion}"` });
  return message('unknown-option', { model: model.name, name, hint });
}
