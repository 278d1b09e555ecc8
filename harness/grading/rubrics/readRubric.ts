/** Parses and validates a rubric in YAML or JSON. Reports all errors at once, with line numbers and suggestions. */
import { isNode, LineCounter, parseDocument, visit, type Document } from 'yaml';
import { models } from '../../../nodes/index.ts';
import { closest } from '../../base/closest.ts';
import { isObject, type Json } from '../../base/json.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import type { ProgramRules, Rubric, RubricItem } from '../../contract/grading.ts';
import { inEnglish, joined, message, phrase, type Phrase } from '../../contract/messages/index.ts';
import { schemaMessages } from '../../contract/schemas/validate.ts';
import { manifestSchemaProblems, manifestProblems } from '../../targets/submission/manifest.ts';
import { programsOf } from '../trials/plan.ts';
import { hasOnlyFunctions, isFunction } from './functions.ts';
import { noModelName, type Manifest } from '../../contract/submission.ts';
import { promiseProblems } from './promiseProblems.ts';
import { descriptionProblems } from './fieldOwners.ts';

/** The names that a rubric may use. */
export interface KnownNames {
  readonly models: readonly string[];
  readonly tests: readonly string[];
  readonly workloads: readonly string[];
  readonly faults: readonly string[];
  readonly guarantees: readonly string[];
}

/** A path followed by a message: `items.3.points must be number`. */
type Problem = Phrase;

/** `name` is the file name, used in error messages. Throws UsageError. */
export function readRubric(text: string, name: string, known: KnownNames): Rubric {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false });
  const syntax = [
    ...document.errors.map((error) => withLine(error.message, error.pos[0], lines)),
    ...aliasProblems(document, lines),
  ];
  if (syntax.length > 0) throw invalidRubric(name, syntax);
  const value = valueOf(document, name);
  const schemaErrors = schemaMessages('rubric', value);
  const problems = schemaErrors.length > 0 ? schemaErrors : contentProblems(value as Rubric, known);
  if (problems.length > 0)
    throw invalidRubric(
      name,
      problems.map((problem) => located(problem, document, lines)),
    );
  return value as Rubric;
}

/** YAML takes unquoted text that starts with `*` for a reference. */
function aliasProblems(document: Document, lines: LineCounter): readonly Phrase[] {
  const problems: Phrase[] = [];
  visit(document, {
    Alias(_, alias, ancestors) {
      const target = alias.resolve(document);
      const where = withLine(`*${alias.source}`, alias.range?.[0] ?? 0, lines);
      if (target === undefined) problems.push(message('rubric.no-anchor', { where }));
      else if (ancestors.includes(target)) problems.push(message('rubric.circular', { where }));
    },
  });
  return problems;
}

/** How often the value of one anchor may appear, also through other anchors. A few nested ones could otherwise fill the memory. */
const anchorUsesMax = 10_000;

/** The parser finds some mistakes only now, such as too many aliases or a merge of something that is no map. */
function valueOf(document: Document, name: string): unknown {
  try {
    return document.toJS({ maxAliasCount: anchorUsesMax });
  } catch (error) {
    // Its other errors of this class are about aliases without an anchor, which have been ruled out.
    const isExcess = error instanceof ReferenceError;
    throw invalidRubric(name, [
      isExcess ? message('rubric.anchor-uses', { max: anchorUsesMax }) : messageOf(error),
    ]);
  }
}

function invalidRubric(name: string, problems: readonly Phrase[]): UsageError {
  return new UsageError(joined([message('rubric.invalid', { name }), ...problems], '\n  '));
}

function withLine(problem: Phrase, offset: number, lines: LineCounter): Phrase {
  return message('rubric.line', { line: lines.linePos(offset).line, problem });
}

/** Adds the line of the problem's path, or of its nearest existing ancestor. */
function located(problem: Problem, document: Document, lines: LineCounter): Phrase {
  const [path = ''] = inEnglish(problem).split(' ', 1);
  const steps = path.split('.').map((step) => (/^\d+$/.test(step) ? Number(step) : step));
  for (let length = steps.length; length > 0; length--) {
    const node = document.getIn(steps.slice(0, length), true);
    if (isNode(node) && node.range) return withLine(problem, node.range[0], lines);
  }
  return problem;
}

/** The checks that the JSON schema cannot express. */
function contentProblems(rubric: Rubric, known: KnownNames): readonly Problem[] {
  const { items, programs = {}, seeds = {} } = rubric;
  const ids = items.map(({ id }) => id);
  const seedCount = new Set([...(seeds.public ?? []), ...(seeds.hidden ?? [])]).size;
  return [
    ...unknownNames('model', message('rubric.a-model'), [rubric.model], known.models),
    ...descriptionProblems(rubric),
    ...Object.entries(programs).flatMap(([name, { model }]) =>
      unknownNames(`programs.${name}.model`, message('rubric.a-model'), [model], known.models),
    ),
    ...[...programsOf(rubric)].flatMap(([program, rules]) =>
      ruleProblems(
        rules,
        items.filter((item) => item.program === program),
      ).map((problem) => (program === undefined ? problem : phrase`programs.${program}.${problem}`)),
    ),
    ...items.flatMap((item, at) => {
      const path = `items.${at}`;
      return [
        ...(ids.indexOf(item.id) < at ? [message('rubric.duplicate', { path, id: item.id })] : []),
        ...(item.tests ?? []).flatMap((test) => testProblems(`${path}.tests`, test, known)),
        ...unknownNames(
          `${path}.random.workload`,
          message('rubric.a-workload'),
          [item.random?.workload],
          known.workloads,
        ),
        ...unknownNames(
          `${path}.random.faults`,
          message('rubric.a-fault'),
          item.random?.faults,
          known.faults,
        ),
        ...unknownNames(
          `${path}.guarantee`,
          message('rubric.a-guarantee'),
          [item.guarantee],
          known.guarantees,
        ),
        ...unknownNames(
          `${path}.program`,
          message('rubric.a-program'),
          [item.program],
          Object.keys(programs),
        ),
        ...unknownNames(`${path}.requires`, message('rubric.an-item'), item.requires, ids.slice(0, at)),
        ...unknownNames(
          `${path}.random.crashesRequire`,
          message('rubric.an-item'),
          item.random?.crashesRequire,
          ids.slice(0, at),
        ),
        ...trialProblems(path, item, seedCount),
        ...promiseProblems(path, item, rubric),
      ];
    }),
  ];
}

/** Rules without `run` only override a submission.json, so they cannot be fully validated on their own. */
function ruleProblems(rules: ProgramRules, items: readonly RubricItem[]): readonly Problem[] {
  const { proxy, state } = rules;
  // Without `run`, the student says how the proxy starts, and where the state is.
  const ofStudent = rules.run === undefined && {
    ...(isObject(proxy) && { proxy: { run: ['x'], ...proxy } }),
    ...(isObject(state) && { state: { path: '/', ...state } }),
  };
  const manifest = { name: 'x', model: noModelName, run: ['x'], ...rules, ...ofStudent } as Manifest;
  const schemaErrors = manifestSchemaProblems(manifest as unknown as Json);
  if (schemaErrors.length > 0 || rules.run === undefined) return schemaErrors;
  if (rules.model === undefined)
    return items.every(hasOnlyFunctions)
      ? manifestProblems(manifest, models)
      : [message('rubric.run-without-model')];
  return models.some(({ name }) => name === rules.model) ? manifestProblems(manifest, models) : [];
}

/** A function is looked for later, with the rubric's other files. No built-in test has a colon or a dot in its name. */
function testProblems(path: string, name: string, known: KnownNames): readonly Problem[] {
  if (isFunction(name)) return [];
  if (/[:.]/.test(name)) return [message('rubric.function-form', { path, name })];
  return unknownNames(path, message('rubric.a-test'), [name], known.tests);
}

function unknownNames(
  path: string,
  kind: Phrase,
  names: readonly (string | undefined)[] = [],
  known: readonly string[],
): readonly Problem[] {
  return names
    .filter((name) => name !== undefined && !known.includes(name))
    .map((name = '') => {
      const nearest = closest(name, known);
      const expected =
        known.length === 0
          ? message('rubric.none-defined')
          : message('rubric.expected', { names: known.join(', ') });
      const hint = nearest === null ? expected : message('did-you-mean', { name: `'${nearest}'` });
      return message('rubric.unknown-name', { path, name, kind, hint });
    });
}

function trialProblems(path: string, { tests = [], random, policy }: RubricItem, seeds: number): Problem[] {
  const runs = random === undefined ? 0 : (random.runs ?? 1);
  const trials = tests.length + runs;
  const needed = typeof policy === 'object' ? policy.atLeast : 0;
  return [
    ...(trials === 0 ? [message('rubric.no-trials', { path })] : []),
    ...(seeds > 0 && runs > seeds ? [message('rubric.few-seeds', { path, runs, seeds })] : []),
    ...(needed > trials ? [message('rubric.few-trials', { path, needed, trials })] : []),
  ];
}
