/**
 * Reads and validates submission.json. All problems are reported at once, each with its location and, for a
 * typo, a suggestion.
 */
import { resolve } from 'node:path';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { OptionValues } from '../../contract/system.ts';
import { checkOptions, OptionsError } from '../../contract/options.ts';
import { closest } from '../../base/closest.ts';
import { isObject, type Json, type JsonObject } from '../../base/json.ts';
import { markVariable, nodeVariable } from '../../runtime/process/supervisor/marked.ts';
import { UsageError } from '../../contract/exit.ts';
import { schemaProblems } from '../../contract/schemas/validate.ts';
import { apiProblems } from './api.ts';
import { parseHandwritten } from './handwrittenJson.ts';
import { exampleManifest, isForMaelstrom, locateManifest, readManifest } from './manifestFile.ts';
import { placeholderProblems, templatesOf } from './placeholders.ts';
import { protoProblems } from './protoProblems.ts';
import { topologyProblems } from './topology.ts';
import { protoFolder } from './trust.ts';
import type { Manifest, Submission } from '../../contract/submission.ts';

/** Reads and checks a folder's submission.json, or `manifestFile` in its place. Runs no code. Throws UsageError. */
export function readSubmission(
  given: string,
  models: readonly NodeModel[],
  manifestFile?: string,
): Submission {
  const { folder, file } = locateManifest(given, manifestFile);
  const location = { folder, ...(manifestFile !== undefined && { manifestFile: file }) };
  const { value, syntaxErrors } = parseHandwritten(readManifest(file));
  if (isForMaelstrom(value))
    throw new UsageError(
      `${file}: Maelstrom programs cannot be graded or benchmarked. To test this program, run: npm run jepsen -- --submission ${folder}`,
    );
  const problems = [
    ...syntaxErrors,
    ...(value === undefined ? [] : manifestSchemaProblems(value)),
    ...(isObject(value) ? contentProblems(location, value, models) : []),
  ];
  if (problems.length > 0 || !isManifest(value))
    throw new UsageError(
      [`${file}:`, ...problems.map((problem) => `  ${problem}`), exampleManifest()].join('\n'),
    );
  return { ...location, manifest: value };
}

function isManifest(value: unknown): value is Manifest {
  return schemaProblems('submission', value).length === 0;
}

/** Overrides fields of the manifest with the JSON given to `--rules`. Throws UsageError. */
export function withRules(submission: Submission, text: string, models: readonly NodeModel[]): Submission {
  const { value, syntaxErrors } = parseHandwritten(text);
  const given = (isObject(value) ? value : {}) as Partial<Manifest>;
  // Make the adapter path absolute, so that it is never resolved inside the submission and the reproduce command
  // works from any folder.
  const rules = { ...given, ...(typeof given.client === 'string' && { client: resolve(given.client) }) };
  const manifest = { ...submission.manifest, ...rules };
  const problems = [
    ...(isObject(value) ? syntaxErrors : ['expected an object, such as {"durable": true}']),
    ...schemaProblems('submission', manifest),
  ];
  if (problems.length === 0) problems.push(...manifestProblems(manifest, models));
  if (problems.length > 0) throw new UsageError(`--rules: ${problems.join('; ')}`);
  return { ...submission, manifest, rules };
}

/** Schema errors, with hints for two common mistakes: a command as one string, and quoted numbers or booleans. */
export function manifestSchemaProblems(value: Json): readonly string[] {
  return schemaProblems('submission', value).map((problem) => {
    const [name = ''] = problem.split(' ', 1);
    const given = name.split('.').reduce<unknown>((at, step) => (isObject(at) ? at[step] : undefined), value);
    if (typeof given !== 'string') return problem;
    const normalized = given.trim().toLowerCase();
    if (problem.endsWith('must be a list')) return `${problem}: ${JSON.stringify(given.trim().split(/\s+/))}`;
    const isQuoted = quotable.some(
      ([ending, pattern]) => problem.endsWith(ending) && pattern.test(normalized),
    );
    return isQuoted ? `${problem}: ${normalized}, without quotes` : problem;
  });
}

/** The expected type, and what a quoted value of that type looks like. */
const quotable = [
  ['number', /^\d+$/],
  ['true or false', /^(?:true|false)$/],
] as const;

/** Checks the fields that match the schema, even if others do not. */
function contentProblems(
  location: Omit<Submission, 'manifest'>,
  value: JsonObject,
  models: readonly NodeModel[],
): readonly string[] {
  const needed = { name: 'x', model: '', run: ['x'] };
  const validFields = Object.entries(value).filter(
    ([name, field]) => schemaProblems('submission', { ...needed, [name]: field }).length === 0,
  );
  const manifest = { ...needed, ...Object.fromEntries(validFields) } as Manifest;
  return [
    ...(manifest.model === '' ? [] : manifestProblems(manifest, models)),
    ...protoProblems(protoFolder({ ...location, manifest }), manifest),
  ];
}

/** One message for each problem in a manifest that matches the schema. */
export function manifestProblems(manifest: Manifest, models: readonly NodeModel[]): readonly string[] {
  const names = models.map(({ name }) => name);
  const nearest = names.includes(manifest.model) ? manifest.model : closest(manifest.model, names);
  const model = models.find(({ name }) => name === nearest);
  const optionNames = model?.options.map(({ name }) => name);
  return [
    ...(nearest === manifest.model ? [] : [unknownModel(manifest.model, nearest, names)]),
    ...(model === undefined ? [] : optionProblems(model, manifest.options ?? {})),
    ...Object.entries(templatesOf(manifest)).flatMap(([where, texts]) =>
      texts.flatMap((text) => placeholderProblems(text, optionNames).map((problem) => `${where} ${problem}`)),
    ),
    ...topologyProblems(manifest),
    ...[markVariable, nodeVariable]
      .filter((name) =>
        [manifest, ...(manifest.processes ?? [])].some(({ env = {} }) => Object.hasOwn(env, name)),
      )
      .map((name) => `env.${name} cannot be set: Ordeal uses it to find its processes`),
    ...(model === undefined ? [] : apiProblems(model, manifest)),
  ];
}

function unknownModel(name: string, nearest: string | null, names: readonly string[]): string {
  const hint = nearest === null ? '' : ` did you mean "${nearest}"?`;
  return `model "${name}" is unknown;${hint} available models: ${names.join(', ')}`;
}

function optionProblems(model: NodeModel, options: OptionValues): readonly string[] {
  try {
    checkOptions(model, options);
    return [];
  } catch (error) {
    if (error instanceof OptionsError) return error.problems.map((problem) => `options: ${problem}`);
    throw error;
  }
}
