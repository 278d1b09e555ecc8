/** Parses and validates a rubric in YAML or JSON. Reports all errors at once, with line numbers and suggestions. */
import { isNode, LineCounter, parseDocument, visit, type Document } from 'yaml';
import { models } from '../../../nodes/index.ts';
import { closest } from '../../base/closest.ts';
import type { Json } from '../../base/json.ts';
import { plural } from '../../../reports/data/format.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import type { ProgramRules, Rubric, RubricItem } from '../../contract/grading.ts';
import { inEnglish } from '../../contract/messages/index.ts';
import { schemaProblems } from '../../contract/schemas/validate.ts';
import { manifestSchemaProblems, manifestProblems } from '../../targets/submission/manifest.ts';
import { programsOf } from '../trials/plan.ts';

/** The names that a rubric may use. */
export interface KnownNames {
  readonly models: readonly string[];
  readonly tests: readonly string[];
  readonly workloads: readonly string[];
  readonly faults: readonly string[];
  readonly guarantees: readonly string[];
}

/** A path followed by a message: `items.3.points must be number`. */
type Problem = string;

/** `name` is the file name, used in error messages. Throws UsageError. */
export function readRubric(text: string, name: string, known: KnownNames): Rubric {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false });
  const syntax = [
    ...document.errors.map(({ pos: [at], message }) => `line ${lines.linePos(at).line}: ${message}`),
    ...aliasProblems(document, lines),
  ];
  if (syntax.length > 0) throw invalidRubric(name, syntax);
  const value = valueOf(document, name);
  const schemaErrors = schemaProblems('rubric', value);
  const problems = schemaErrors.length > 0 ? schemaErrors : contentProblems(value as Rubric, known);
  if (problems.length > 0)
    throw invalidRubric(
      name,
      problems.map((problem) => `${linePrefix(problem, document, lines)}${problem}`),
    );
  return value as Rubric;
}

/** YAML takes unquoted text that starts with `*` for a reference. */
function aliasProblems(document: Document, lines: LineCounter): readonly string[] {
  const problems: string[] = [];
  visit(document, {
    Alias(_, alias, ancestors) {
      const target = alias.resolve(document);
      const where = `line ${lines.linePos(alias.range?.[0] ?? 0).line}: *${alias.source}`;
      if (target === undefined)
        problems.push(`${where} refers to no anchor; put text that starts with * in quotes`);
      else if (ancestors.includes(target)) problems.push(`${where} refers to a value that contains it`);
    },
  });
  return problems;
}

/** The parser finds some mistakes only now, such as too many aliases or a merge of something that is no map. */
function valueOf(document: Document, name: string): unknown {
  try {
    return document.toJS();
  } catch (error) {
    throw invalidRubric(name, [messageOf(error)]);
  }
}

function invalidRubric(name: string, problems: readonly string[]): UsageError {
  return new UsageError(
    [`${name} is not a valid rubric:`, ...problems.map((problem) => `  ${problem}`)].join('\n'),
  );
}

/** The `line N: ` prefix for the problem's path, or for its nearest existing ancestor. */
function linePrefix(problem: Problem, document: Document, lines: LineCounter): string {
  const [path = ''] = problem.split(' ', 1);
  const steps = path.split('.').map((step) => (/^\d+$/.test(step) ? Number(step) : step));
  for (let length = steps.length; length > 0; length--) {
    const node = document.getIn(steps.slice(0, length), true);
    if (isNode(node) && node.range) return `line ${lines.linePos(node.range[0]).line}: `;
  }
  return '';
}

/** The checks that the JSON schema cannot express. */
function contentProblems(rubric: Rubric, known: KnownNames): readonly Problem[] {
  const { items, programs = {}, seeds = {} } = rubric;
  const ids = items.map(({ id }) => id);
  const seedCount = new Set([...(seeds.public ?? []), ...(seeds.hidden ?? [])]).size;
  return [
    ...unknownNames('model', 'a known model', [rubric.model], known.models),
    ...Object.entries(programs).flatMap(([name, { model }]) =>
      unknownNames(`programs.${name}.model`, 'a known model', [model], known.models),
    ),
    ...[...programsOf(rubric)].flatMap(([program, rules]) =>
      ruleProblems(rules).map((problem) =>
        program === undefined ? problem : `programs.${program}.${problem}`,
      ),
    ),
    ...items.flatMap((item, at) => {
      const path = `items.${at}`;
      return [
        ...(ids.indexOf(item.id) < at ? [`${path}.id is a duplicate: '${item.id}'`] : []),
        ...unknownNames(`${path}.tests`, 'a directed test', item.tests, known.tests),
        ...unknownNames(
          `${path}.random.workload`,
          'a known workload',
          [item.random?.workload],
          known.workloads,
        ),
        ...unknownNames(`${path}.random.faults`, 'a known fault', item.random?.faults, known.faults),
        ...unknownNames(`${path}.guarantee`, 'a known guarantee', [item.guarantee], known.guarantees),
        ...unknownNames(`${path}.program`, 'listed under programs', [item.program], Object.keys(programs)),
        ...unknownNames(`${path}.requires`, 'an earlier item', item.requires, ids.slice(0, at)),
        ...unknownNames(
          `${path}.random.crashesRequire`,
          'an earlier item',
          item.random?.crashesRequire,
          ids.slice(0, at),
        ),
        ...trialProblems(path, item, seedCount),
      ];
    }),
  ];
}

/** Rules without `run` only override a submission.json, so they cannot be fully validated on their own. */
function ruleProblems(rules: ProgramRules): readonly Problem[] {
  const manifest = { name: 'x', model: 'x', run: ['x'], ...rules };
  const schemaErrors = manifestSchemaProblems(manifest as unknown as Json);
  if (schemaErrors.length > 0 || rules.run === undefined) return schemaErrors.map(inEnglish);
  if (rules.model === undefined)
    return ['a rubric that sets "run" must also set "model", because submission.json is then ignored'];
  return models.some(({ name }) => name === rules.model)
    ? manifestProblems(manifest, models).map(inEnglish)
    : [];
}

function unknownNames(
  path: string,
  kind: string,
  names: readonly (string | undefined)[] = [],
  known: readonly string[],
): readonly Problem[] {
  return names
    .filter((name) => name !== undefined && !known.includes(name))
    .map((name = '') => {
      const nearest = closest(name, known);
      const expected = known.length === 0 ? 'none is defined' : `expected one of ${known.join(', ')}`;
      const hint = nearest === null ? expected : `did you mean '${nearest}'?`;
      return `${path} refers to '${name}', which is not ${kind}; ${hint}`;
    });
}

function trialProblems(path: string, { tests = [], random, policy }: RubricItem, seeds: number): Problem[] {
  const runs = random === undefined ? 0 : (random.runs ?? 1);
  const trials = tests.length + runs;
  const needed = typeof policy === 'object' ? policy.atLeast : 0;
  return [
    ...(trials === 0 ? [`${path} has no trials: add tests, random or both`] : []),
    ...(seeds > 0 && runs > seeds
      ? [`${path}.random.runs is ${runs}, but the rubric has only ${plural(seeds, 'seed')}`]
      : []),
    ...(needed > trials
      ? [`${path}.policy.atLeast is ${needed}, but the item has only ${plural(trials, 'trial')}`]
      : []),
  ];
}
