/** The options and the result of the library's `check`: validates the former, and builds the latter. */
import { guarantees, type Guarantee } from '../contract/guarantee.ts';
import { closest } from '../base/closest.ts';
import type { Json } from '../base/json.ts';
import { nodeBudget } from '../checkers/budget.ts';
import type { Budget, UserChecker } from '../checkers/checker.ts';
import type { WriteOrder } from '../contract/claim.ts';
import type { Effort, CheckOutcome } from './runChecks.ts';
import { checkerOf, defaultLevels, type Subject } from './levels.ts';
import { inconclusive, recordedCheckPlan, type CheckPlan } from './checkPlan.ts';
import { outcomesOf, type Outcomes } from '../checkers/stats.ts';
import type { LevelsFound } from './strongest.ts';
import { validateCompletions } from '../history/columns/completions.ts';
import { InvalidValue } from '../history/columns/canonical.ts';
import type { Reading } from '../history/columns/events.ts';
import { History } from '../history/columns/history.ts';
import { withElementsOfRows } from '../history/elementsOfRows.ts';
import { historyOf, type HistoryInput } from '../history/eventInput.ts';
import { withoutClientNotes } from '../history/formats/clientNotes.ts';
import { jsonOf } from '../history/givenValue.ts';
import { partitioned } from '../history/partitioned.ts';
import { withKeysOfCas } from '../history/casKeys.ts';
import { readResults, type ReadResults } from '../history/unclearResults.ts';
import { normalizeOutputs } from '../history/normalizeOutputs.ts';
import { normalizeNames } from '../history/operationNames.ts';
import { MalformedHistory } from '../contract/event.ts';
import { unknownOption } from '../text/optionNames.ts';
import { specNamed, specs, whyNotInitial } from '../specs/index.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import type { Anomaly, Validity, Verdict } from '../contract/verdict.ts';

export interface CheckOptions extends Partial<Reading> {
  /** The sequential specification: the name of a built-in spec, or the result of `defineSpec`. */
  readonly spec: string | SequentialSpec;
  /**
   * The guarantee or guarantees to check. Default: linearizable for objects, strict-serializable for transactions.
   * `strongest` checks that default and also finds the strongest guarantees that hold.
   */
  readonly guarantee?: Guarantee | readonly Guarantee[] | 'strongest';
  /** The initial state of every key. Default: the spec's own initial state. */
  readonly initial?: Json;
  /** How the system orders writes. Without it, `no-lost-writes` is unknown if a write lost to an older one. */
  readonly writeOrder?: Exclude<WriteOrder, 'log-with-retries'>;
  /** The maximum number of search nodes for all checkers together (default: 100 million), or a Budget. */
  readonly budget?: number | Budget;
  /** Additional checkers, each with a unique name. */
  readonly checkers?: readonly UserChecker[];
}

/** An anomaly and the checker that found it. */
export interface FoundAnomaly extends Anomaly {
  readonly checker: string;
}

export interface CheckResult {
  /** True, false (with anomalies that prove it), or unknown (with reasons in `checkers`). */
  readonly valid: Validity;
  /** Client operations counted by outcome. */
  readonly operations: Outcomes;
  /** Results for the requested guarantees and those that they imply. */
  readonly levels: Pick<LevelsFound, 'held' | 'violated' | 'undecided' | 'strongestHeld'>;
  /** The verdict of every checker that ran, by checker name. */
  readonly checkers: Readonly<Record<string, Verdict>>;
  /** The anomalies of all checkers. */
  readonly anomalies: readonly FoundAnomaly[];
  /** What the verdict assumes, such as an initial value. Absent if there is nothing to say. */
  readonly warnings?: readonly string[];
}

/** Thrown for invalid options. */
export class CheckError extends Error {
  override name = 'CheckError';
}

const searchNodesDefault = 100_000_000;

interface Request {
  readonly subject: Subject;
  readonly reading: Partial<Reading>;
  readonly history: History;
  readonly plan: CheckPlan;
  readonly effort: Effort;
  /** About the events that were read as notes. */
  readonly warnings: readonly string[];
}

/** Validates the arguments of `check`. */
export function requestOf(input: HistoryInput, options: CheckOptions): Request {
  const unknown = unknownOption(options ?? {}, optionNames);
  if (unknown !== undefined) throw new CheckError(unknown);
  const subject = subjectOf(options);
  const levels = levelsOf(options, subject.spec);
  validateCheckers(options.checkers);
  const given = historyOf(input, readingOf(options));
  const { events, unchecked } = withoutClientNotes(given.events);
  const recorded = events === given.events ? given : new History(events, given.reading);
  const keyed = specs.includes(subject.spec) ? withKeysOfCas(recorded) : recorded;
  const { history, unclear } = inTermsOf(subject, partitioned(keyed, subject.spec));
  validateHistory(history, subject.spec);
  const plan = recordedCheckPlan(subject, levels, options.checkers);
  rejectDuplicateNames(plan, options.checkers);
  const strongest = options.guarantee === 'strongest' ? 'asked' : 'never';
  return {
    subject,
    reading: readingOf(options),
    history,
    plan: unclear === undefined ? plan : inconclusive(plan, unclear),
    effort: { budget: budgetOf(options), strongest },
    warnings: unchecked.warnings('events'),
  };
}

/** Translates another tool's names and responses to those of the spec. */
export function inTermsOf({ spec, initial }: Subject, history: History): ReadResults {
  const read = readResults(normalizeNames(history, [spec]), spec, initial);
  return { ...read, history: withElementsOfRows(normalizeOutputs(read.history, spec), spec) };
}

export function resultOf(
  outcome: CheckOutcome,
  spec: SequentialSpec,
  warnings: readonly string[] = [],
): CheckResult {
  const { valid, checkers, history } = outcome;
  const { held, violated, undecided, strongestHeld } = outcome.levels;
  const result = {
    valid,
    operations: outcomesOf(history),
    levels: { held, violated, undecided, strongestHeld },
    checkers: Object.fromEntries(checkers),
    anomalies: [...checkers].flatMap(([checker, { anomalies }]) =>
      anomalies.map((anomaly) => ({ checker, ...anomaly })),
    ),
    ...(warnings.length > 0 && { warnings }),
  };
  evidence.set(result, { outcome, spec });
  return result;
}

/** The data that `renderReport` needs. It is stored separately so that results stay plain data. */
export const evidence = new WeakMap<
  CheckResult,
  { readonly outcome: CheckOutcome; readonly spec: SequentialSpec }
>();

const readings = {
  nilRead: ['value', 'unknown'],
  failedCas: ['drop', 'constrain'],
  ownWrites: ['seen', 'unseen'],
} as const satisfies { readonly [name in keyof Reading]-?: readonly Reading[name][] };
const ownOptions: Readonly<Record<Exclude<keyof CheckOptions, keyof Reading>, true>> = {
  spec: true,
  guarantee: true,
  initial: true,
  writeOrder: true,
  budget: true,
  checkers: true,
};
const optionNames = [...Object.keys(ownOptions), ...Object.keys(readings)];

function subjectOf({ spec: specOrName, initial: given, writeOrder }: Partial<CheckOptions> = {}): Subject {
  const spec = specOf(specOrName);
  if (![undefined, 'log', 'merged'].includes(writeOrder))
    throw new CheckError(`writeOrder must be log or merged, not '${writeOrder}'`);
  const subject = { spec, ...(writeOrder && { writeOrder }) };
  if (given === undefined) return subject;
  const initial = initialOf(given);
  const whyNot = whyNotInitial(spec, initial);
  if (whyNot !== undefined) throw new CheckError(whyNot);
  return { ...subject, initial };
}

function initialOf(given: unknown): Json {
  try {
    return jsonOf(given);
  } catch (error) {
    if (error instanceof InvalidValue) throw new CheckError(`initial: ${error.message}`);
    throw error;
  }
}

function specOf(spec: string | SequentialSpec | undefined): SequentialSpec {
  if (typeof spec === 'object') {
    const { step, operations, observers } = (spec ?? {}) as Partial<SequentialSpec>;
    if (typeof step === 'function' && Array.isArray(operations) && Array.isArray(observers)) return spec;
    throw new CheckError('spec must be the name of a built-in spec or the result of defineSpec');
  }
  const builtIn = spec === undefined ? undefined : specNamed(spec);
  if (builtIn) return builtIn;
  const names = specs.map(({ name }) => name);
  const nearest = spec === undefined ? null : closest(spec, names);
  throw new CheckError(
    `${spec === undefined ? 'spec is required' : `unknown spec '${spec}'`}; ` +
      `${nearest === null ? `available specs: ${names.join(', ')}` : `did you mean '${nearest}'?`}`,
  );
}

function levelsOf({ guarantee }: CheckOptions, spec: SequentialSpec): readonly Guarantee[] {
  if (guarantee === undefined || guarantee === 'strongest') return defaultLevels(spec);
  const levels = typeof guarantee === 'string' ? [guarantee] : guarantee;
  for (const level of levels) {
    if (!guarantees.includes(level))
      throw new CheckError(
        `unknown guarantee '${String(level)}'; available guarantees: ${guarantees.join(', ')}`,
      );
    if (checkerOf(level, { spec }) !== null) continue;
    const supported = guarantees.filter((other) => checkerOf(other, { spec }) !== null);
    throw new CheckError(
      `${spec.name} histories cannot be checked for ${level}; supported guarantees: ${supported.join(', ')}`,
    );
  }
  return levels;
}

function readingOf(given: CheckOptions): Partial<Reading> {
  const chosen = Object.entries(readings).flatMap(([name, choices]) => {
    const choice = given[name as keyof Reading];
    if (choice === undefined) return [];
    if ((choices as readonly unknown[]).includes(choice)) return [[name, choice]];
    throw new CheckError(`${name} must be ${choices.join(' or ')}, not '${String(choice)}'`);
  });
  return Object.fromEntries(chosen) as Partial<Reading>;
}

function validateCheckers(extra: unknown = []): void {
  const isChecker = (one: unknown): boolean => {
    const { name, check: decide } = (one ?? {}) as Partial<UserChecker>;
    return typeof name === 'string' && typeof decide === 'function';
  };
  if (!Array.isArray(extra) || !extra.every(isChecker))
    throw new CheckError('checkers must be an array of objects, each with a name and a check function');
}

/** Verdicts are keyed by checker name, so a checker with a duplicate name would never run. */
function rejectDuplicateNames(
  { levels, always, measures }: CheckPlan,
  extra: CheckOptions['checkers'] = [],
): void {
  const names = [...levels, ...[...always, ...measures].map(({ name }) => name)];
  const duplicate = extra.find(({ name }) => names.indexOf(name) !== names.lastIndexOf(name));
  if (duplicate !== undefined)
    throw new CheckError(`two checkers are named '${duplicate.name}'; checker names must be unique`);
}

function budgetOf({ budget = searchNodesDefault }: CheckOptions): Budget {
  if (typeof budget === 'object' && typeof budget.spend === 'function') return budget;
  if (typeof budget !== 'number')
    throw new CheckError(
      'budget must be a number of search nodes or a Budget such as ' +
        `deadlineBudget(), not ${JSON.stringify(budget)}`,
    );
  if (!(budget >= 0))
    throw new CheckError(`budget must be a non-negative number of search nodes, not ${budget}`);
  return nodeBudget(budget);
}

/** Throws unless the events pair up and the spec defines all their operations. */
function validateHistory(history: History, spec: SequentialSpec): void {
  validateCompletions(history);
  const { f, start, length } = history.operations;
  // A spec without a list of operations rejects unknown ones in its step function.
  if (spec.operations.length === 0) return;
  const names = history.events.fNames;
  const known = new Set(spec.operations.map((operation) => names.find(operation.f)));
  for (let row = 0; row < length; row++) {
    if (known.has(f[row] ?? 0)) continue;
    const supported = spec.operations.map((operation) => operation.f).join(', ');
    const found = names.get(f[row] ?? 0);
    const at = start[row] ?? 0;
    throw new MalformedHistory(
      at,
      `event ${at}: ${spec.name} has no operation '${found}'; its operations are ${supported}`,
    );
  }
}
