/** Parses and validates a rubric in YAML or JSON. Reports all errors at once, with line numbers and suggestions. */
import { isNode, LineCounter, parseDocument, type Document } from 'yaml';
import { closest } from '../../../nodes/kernel/options.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Rubric, RubricItem } from '../../contract/grading.ts';
import { schemaProblems } from '../../contract/schemas/validate.ts';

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

/** `name` is the file name, for messages. Throws UsageError. */
export function readRubric(text: string, name: string, known: KnownNames): Rubric {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false });
  const syntax = document.errors.map(
    ({ pos: [at], message }) => `line ${lines.linePos(at).line}: ${message}`,
  );
  if (syntax.length > 0) throw unreadable(name, syntax);
  const value: unknown = document.toJS();
  const form = schemaProblems('rubric', value);
  const problems = form.length > 0 ? form : contentProblems(value as Rubric, known);
  if (problems.length > 0)
    throw unreadable(
      name,
      problems.map((problem) => `${placeOf(problem, document, lines)}${problem}`),
    );
  return value as Rubric;
}

function unreadable(name: string, problems: readonly string[]): UsageError {
  return new UsageError(
    [`${name} is not a rubric that can be used:`, ...problems.map((problem) => `  ${problem}`)].join('\n'),
  );
}

/** The line of the problem's path, or of its nearest ancestor. */
function placeOf(problem: Problem, document: Document, lines: LineCounter): string {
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
    ...unknown('model', 'model', [rubric.model], known.models),
    ...Object.entries(programs).flatMap(([name, { model }]) =>
      unknown(`programs.${name}.model`, 'model', [model], known.models),
    ),
    ...items.flatMap((item, at) => {
      const place = `items.${at}`;
      return [
        ...(ids.indexOf(item.id) < at ? [`${place}.id ${item.id} is there twice`] : []),
        ...unknown(`${place}.tests`, 'directed test', item.tests, known.tests),
        ...unknown(`${place}.random.workload`, 'workload', [item.random?.workload], known.workloads),
        ...unknown(`${place}.random.faults`, 'fault', item.random?.faults, known.faults),
        ...unknown(`${place}.guarantee`, 'guarantee', [item.guarantee], known.guarantees),
        ...unknown(`${place}.program`, 'program', [item.program], Object.keys(programs)),
        ...unknown(`${place}.requires`, 'item above it', item.requires, ids.slice(0, at)),
        ...trialProblems(place, item, seedCount),
      ];
    }),
  ];
}

function unknown(
  place: string,
  kind: string,
  names: readonly (string | undefined)[] = [],
  known: readonly string[],
): readonly Problem[] {
  return names
    .filter((name) => name !== undefined && !known.includes(name))
    .map((name = '') => {
      const nearest = closest(name, known);
      const there = known.length === 0 ? 'there is none' : `there are ${known.join(', ')}`;
      const hint = nearest === null ? there : `did you mean '${nearest}'?`;
      return `${place} names no ${kind}: '${name}'; ${hint}`;
    });
}

function trialProblems(place: string, { tests = [], random, policy }: RubricItem, seeds: number): Problem[] {
  const runs = random === undefined ? 0 : (random.runs ?? 1);
  const trials = tests.length + runs;
  const needed = typeof policy === 'object' ? policy.atLeast : 0;
  return [
    ...(trials === 0 ? [`${place} tries nothing: it needs tests, random, or both`] : []),
    ...(seeds > 0 && runs > seeds
      ? [`${place}.random.runs asks for ${runs} seeds, and the rubric has ${seeds}`]
      : []),
    ...(needed > trials ? [`${place}.policy asks that ${needed} hold of ${trials}`] : []),
  ];
}
