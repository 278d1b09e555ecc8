/** Loads and validates a client adapter, and derives the API profile that clients use with it. */
import { readFileSync } from 'node:fs';
import { closest } from '../../base/closest.ts';
import { orElse } from '../../base/orElse.ts';
import { serviceOf } from '../../client/profile.ts';
import { operationsProfile } from '../../client/profiles/operations.ts';
import { actionFields, type ActionKind } from '../../contract/action.ts';
import type { Adapter } from '../../contract/adapter.ts';
import type { ApiOperation, ApiProfile, ReplyPatterns } from '../../contract/apiProfile.ts';
import { UsageError } from '../../contract/exit.ts';
import { joined, message, type Phrase } from '../../contract/messages/index.ts';
import type { Manifest, Submission } from '../../contract/submission.ts';
import { importUserModule } from '../../runtime/userModule.ts';
import protocolAdapter from './protocol/adapter.ts';
import { replyPatternsIn } from './replyPatterns.ts';
import { adapterFile } from './trust.ts';

const hooks = ['connect', 'close', 'isOpen', 'setup', 'status', 'state'];
const kinds = Object.keys(operationsProfile.operations);

/** Runs the file in this process, so the caller must trust it (trust.ts). Throws UsageError. */
export async function loadAdapter(file: string): Promise<Adapter<unknown>> {
  const exported = await importUserModule(file);
  const problems = adapterProblems(exported);
  if (problems.length > 0) throw new UsageError(joined([`${file}:`, ...problems], '\n  '));
  return exported as Adapter<unknown>;
}

/** Undefined unless the manifest has a `protocol`. */
export function adapterOfProtocol({ protocol, options }: Manifest): Adapter<unknown> | undefined {
  return protocol && (protocolAdapter(protocol, options?.['resolve'] === 'siblings') as Adapter<unknown>);
}

export function adapterProblems(exported: unknown): readonly Phrase[] {
  const fields = (isRecord(exported) ? exported : {}) as Record<string, unknown>;
  const { operations, routesRequests: _, ...rest } = fields;
  if (operations === undefined && Object.keys(rest).length === 0) return [message('adapter-export')];
  return [
    ...functionProblems('', rest, [...hooks, 'operations']),
    ...(operations === undefined
      ? []
      : isRecord(operations)
        ? functionProblems('operations.', operations, kinds)
        : [message('adapter-operations')]),
  ];
}

function functionProblems(prefix: string, fields: object, known: readonly string[]): readonly Phrase[] {
  return Object.entries(fields).flatMap(([name, value]) => {
    if (known.includes(name))
      return typeof value === 'function' ? [] : [message('not-a-function', { prefix, name })];
    const nearest = closest(name, known);
    const hint =
      nearest === null
        ? message('expected-one-of', { known: known.join(', ') })
        : message('did-you-mean', { name: nearest });
    return [message('unknown-hook', { prefix, name, hint })];
  });
}

function isRecord(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/**
 * `declared` is the profile without the adapter. If it has a single object, such as one counter, no key is passed.
 */
export function adapterProfile({ operations, status }: Adapter<unknown>, declared: ApiProfile): ApiProfile {
  if (operations === undefined) return declared;
  const service = serviceOf(declared);
  const operationOf = (kind: ActionKind): ApiOperation => {
    const { path, refusals } = declared.operations[kind] ?? {};
    const isKeyless = path !== undefined && !service.hasKeys(kind);
    const fields = actionFields[kind].filter((field) => field !== 'key' || !isKeyless);
    const body = Object.fromEntries(fields.map((field) => [field, `{${field}}`]));
    // Where transactions append to a key, a list is its one value.
    const hasSiblings = kind === 'read' && operations.txn === undefined;
    const results = { result: 'result', ...(hasSiblings && { siblings: 'result' }) };
    return { method: 'POST', path: `/${kind}`, body, ...results, ...(refusals && { refusals }) };
  };
  const { leader, ready } = operationsProfile;
  return {
    name: 'adapter',
    isTranslated: true,
    isForeign: true,
    operations: Object.fromEntries(
      (Object.keys(operations) as ActionKind[]).map((kind) => [kind, operationOf(kind)]),
    ),
    ...(declared.onlyGrows === true && { onlyGrows: true }),
    ...(declared.hasStringValues === true && { hasStringValues: true }),
    ...(declared.valueBytes !== undefined && { valueBytes: declared.valueBytes }),
    ...(declared.writesAtFirst === true && { writesAtFirst: true }),
    ...(status !== undefined && ready && { ready }),
    ...(status !== undefined && declared.leader && leader && { leader }),
  };
}

/** Undefined unless the submission's adapter has a table of replies. The file is named as in the manifest. */
export function replyPatternsOf(submission: Submission): ReplyPatterns | undefined {
  const file = adapterFile(submission);
  if (file === undefined) return undefined;
  return replyPatternsIn(
    submission.manifest.client!,
    orElse(() => readFileSync(file, 'utf8'), ''),
  );
}

/** Whether the file is a template that still has a gap. */
export function isUnfinished(adapter: string): boolean {
  return /^\s*throw unfinished\(/m.test(orElse(() => readFileSync(adapter, 'utf8'), ''));
}

/** Whether its operations run the program's own client, whose addresses must then be kept free. */
export function hasOwnClient(submission: Submission): boolean {
  const file = adapterFile(submission);
  if (file === undefined) return submission.manifest.protocol?.addresses !== undefined;
  const text = orElse(() => readFileSync(file, 'utf8'), '');
  return /\.run\(/.test(text) && /\baddresses\b/.test(text);
}
