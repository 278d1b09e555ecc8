/**
 * Reads and validates submission.json. All problems are reported at once, each with its location and, for a
 * typo, a suggestion.
 */
import { resolve } from 'node:path';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { guarantees } from '../../contract/guarantee.ts';
import { inEnglish, joined, message, phrase, type Phrase } from '../../contract/messages/index.ts';
import type { OptionValues, System } from '../../contract/system.ts';
import { checkOptions, generalOptions, OptionsError } from '../../contract/options.ts';
import { closest } from '../../base/closest.ts';
import { isObject, type Json, type JsonObject } from '../../base/json.ts';
import { faults } from '../../faults/index.ts';
import { markVariable, nodeVariable } from '../../runtime/process/supervisor/marked.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { replyFacts } from '../../contract/protocol.ts';
import { schemaMessages, schemaProblems } from '../../contract/schemas/validate.ts';
import { apiProblems } from './api.ts';
import { upgradedFromHandout } from './earlierHandouts.ts';
import { parseHandwritten } from './handwrittenJson.ts';
import { exampleManifest, isForMaelstrom, locateManifest, readManifest } from './manifestFile.ts';
import { noModel } from './noModel.ts';
import { placeholderProblems, templatesOf } from './placeholders.ts';
import { protoProblems } from './protoProblems.ts';
import { withoutRandomRuns } from './randomRuns.ts';
import { topologyProblems } from './topology.ts';
import { protoFolder } from './trust.ts';
import type { Manifest, Submission } from '../../contract/submission.ts';

/** Reads and checks a folder's submission.json, or `manifestFile` in its place. It need not have the fields in `defaults`. Runs no code. Throws UsageError. */
export function readSubmission(
  given: string,
  models: readonly NodeModel[],
  manifestFile?: string,
  defaults: JsonObject = {},
): Submission {
  const { folder, file } = locateManifest(given, manifestFile);
  const location = { folder, ...(manifestFile !== undefined && { manifestFile: file }) };
  const { value: written, syntaxErrors } = parseHandwritten(readManifest(file));
  const value = isObject(written) ? { ...defaults, ...written } : written;
  if (isForMaelstrom(value)) throw new UsageError(message('maelstrom-not-graded', { file, folder }));
  const problems = [
    ...syntaxErrors,
    ...(value === undefined ? [] : manifestSchemaProblems(value)),
    ...(isObject(value) ? contentProblems(location, value, models) : []),
  ];
  if (problems.length > 0 || !isManifest(value))
    throw new UsageError(
      joined([`${file}:`, ...problems.map((problem) => phrase`  ${problem}`), exampleManifest()], '\n'),
    );
  return { ...location, manifest: upgradedFromHandout(value) };
}

function isManifest(value: unknown): value is Manifest {
  return schemaProblems('submission', value).length === 0;
}

/** Overrides fields of the manifest with the JSON given to `--rules`, in which null removes a field. Throws UsageError. */
export function withRules(submission: Submission, text: string, models: readonly NodeModel[]): Submission {
  const { value, syntaxErrors } = parseHandwritten(text);
  const given = (isObject(value) ? value : {}) as Partial<Manifest>;
  // Make the paths absolute, so that they are never resolved inside the submission and the reproduce command
  // works from any folder.
  const rules = {
    ...given,
    ...(typeof given.client === 'string' && { client: resolve(given.client) }),
    ...(typeof given.overlay === 'string' && given.overlay !== '' && { overlay: resolve(given.overlay) }),
  };
  const { manifest: declared } = submission;
  // What is asked of one model says nothing about another.
  const keepsModel = (rules.model ?? declared.model) === declared.model;
  const fields = Object.entries({ ...(keepsModel ? declared : withoutRandomRuns(declared)), ...rules });
  const manifest = Object.fromEntries(fields.filter(([, field]) => field !== null)) as unknown as Manifest;
  const problems = [
    ...(isObject(value) ? syntaxErrors : [message('rules-not-object')]),
    ...schemaMessages('submission', manifest),
  ];
  if (problems.length === 0) problems.push(...manifestProblems(manifest, models));
  if (problems.length > 0) throw new UsageError(phrase`--rules: ${joined(problems, '; ')}`);
  return { ...submission, manifest, rules };
}

/** Schema errors, with hints for two common mistakes: a command as one string, and quoted numbers or booleans. */
export function manifestSchemaProblems(value: Json): readonly Phrase[] {
  return schemaMessages('submission', value).map((problem) => {
    const text = inEnglish(problem);
    const [name = ''] = text.split(' ', 1);
    const given = name.split('.').reduce<unknown>((at, step) => (isObject(at) ? at[step] : undefined), value);
    if (typeof given !== 'string') return problem;
    const normalized = given.trim().toLowerCase();
    if (text.endsWith('must be a list'))
      return phrase`${problem}: ${JSON.stringify(given.trim().split(/\s+/))}`;
    const isQuoted = quotable.some(([ending, pattern]) => text.endsWith(ending) && pattern.test(normalized));
    return isQuoted ? message('without-quotes', { problem, value: normalized }) : problem;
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
): readonly Phrase[] {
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
export function manifestProblems(manifest: Manifest, models: readonly NodeModel[]): readonly Phrase[] {
  const names = models.map(({ name }) => name);
  const known: readonly System[] = [...models, noModel];
  const nearest = known.some(({ name }) => name === manifest.model)
    ? manifest.model
    : closest(manifest.model, names);
  const model = known.find(({ name }) => name === nearest);
  const optionNames = model && generalOptions(model).map(({ name }) => name);
  return [
    ...(nearest === manifest.model ? [] : [unknownModel(manifest.model, nearest, names)]),
    ...(model === undefined ? [] : optionProblems(model, manifest.options ?? {})),
    ...Object.entries(templatesOf(manifest)).flatMap(([where, texts]) =>
      texts.flatMap((text) =>
        placeholderProblems(text, optionNames, manifest.peerPort !== undefined).map(
          (problem) => phrase`${where} ${problem}`,
        ),
      ),
    ),
    ...topologyProblems(manifest),
    ...protocolProblems(manifest),
    ...(model === undefined ? [] : randomRunProblems(model, manifest)),
    ...[markVariable, nodeVariable]
      .filter((name) =>
        [manifest, ...(manifest.processes ?? [])].some(({ env = {} }) => Object.hasOwn(env, name)),
      )
      .map((name) => message('reserved-variable', { name })),
    ...(model === undefined ? [] : apiProblems(model, manifest)),
  ];
}

function protocolProblems({ protocol, client }: Manifest): readonly Phrase[] {
  if (protocol === undefined) return [];
  if (client !== undefined) return [message('protocol.with-client')];
  return ([...replyFacts, 'probablyMissing'] as const).flatMap((name) => {
    try {
      RegExp(protocol[name] ?? '');
      return [];
    } catch (error) {
      return [`protocol.${name}: ${messageOf(error)}`];
    }
  });
}

function randomRunProblems(model: System, { random = {} }: Manifest): readonly Phrase[] {
  const unknown = (field: 'faults' | 'guarantees', known: readonly string[]): readonly Phrase[] =>
    (random[field] ?? [])
      .filter((name) => !known.includes(name))
      .map((name) => message('unknown-in-field', { field, name, names: known.join(', ') }));
  return [
    ...unknown(
      'faults',
      faults.map(({ name }) => name),
    ),
    ...unknown('guarantees', guarantees),
    ...optionProblems(model, random.options ?? {}),
  ].map((problem) => phrase`random.${problem}`);
}

function unknownModel(name: string, nearest: string | null, names: readonly string[]): Phrase {
  const hint = nearest === null ? '' : message('nearest-model', { nearest });
  return message('unknown-model', { name, hint, names: names.join(', ') });
}

function optionProblems(model: System, options: OptionValues): readonly Phrase[] {
  try {
    checkOptions({ name: model.name, options: generalOptions(model) }, options);
    return [];
  } catch (error) {
    if (error instanceof OptionsError) return error.problems.map((problem) => phrase`options: ${problem}`);
    throw error;
  }
}
