/**
 * Detects reads that succeed but are mapped wrongly, which a checker would report as lost writes. A store that really
 * loses every write must still get a violation, so each rule needs evidence beyond the missing values. Pure.
 */
import type { Json } from '../../base/json.ts';
import type { Action } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { Op } from '../../contract/event.ts';
import { joined, message, phrase, withCoded, type Phrase } from '../../contract/messages/index.ts';
import type { Problem } from '../../contract/results.ts';
import type { Manifest } from '../../contract/submission.ts';
import { suggestionLines, withOperations } from './problem.ts';
import { takesKeyInQuery, type Route } from './routes.ts';

const shownLengthMax = 100;

/** What the clients wrote and read. */
export interface Values {
  /** The values of all writes, whatever their outcome. */
  readonly written: ReadonlySet<string>;
  readonly acknowledged: number;
  /** The results of successful reads. */
  readonly read: readonly Json[];
}

export function valuesIn(history: readonly Op[], actionOf: (invocation: Op) => Action): Values {
  const clientOps = history.filter(({ process }) => process !== 'nemesis');
  const actions = clientOps
    .filter(({ type, f }) => type === 'invoke' && (f === 'write' || f === 'cas'))
    .map(actionOf);
  return {
    written: new Set(
      actions.flatMap((action) =>
        action.kind === 'write'
          ? [JSON.stringify(action.value)]
          : action.kind === 'cas'
            ? [JSON.stringify(action.to)]
            : [],
      ),
    ),
    ...resultsIn(history),
  };
}

function resultsIn(history: readonly Op[]): Omit<Values, 'written'> {
  const succeeded = history.filter(({ process, type }) => process !== 'nemesis' && type === 'ok');
  return {
    acknowledged: succeeded.filter(({ f }) => f === 'write').length,
    read: succeeded.filter(({ f }) => f === 'read').map(({ value }) => value),
  };
}

/** Whether writes were acknowledged, and yet no read at any node ever returned a value. */
export function neverFound({ acknowledged, read }: Omit<Values, 'written'>): boolean {
  return acknowledged > 0 && read.length > 0 && read.every((value) => value === null);
}

/** Whether some read has returned a value that rules out every mistake in this file. */
export function hasReadValue(history: readonly Op[]): boolean {
  return resultsIn(history).read.some((value) => value !== null && typeof value !== 'string');
}

/** Without further evidence, the violation stands, but the mapping is the first thing to check. */
export function unreadWarnings(
  history: readonly Op[],
  { isForeign, isTranslated, operations }: ApiProfile,
): readonly Phrase[] {
  if (isForeign !== true || operations.read === undefined || !neverFound(resultsIn(history))) return [];
  const { method, path } = operations.read;
  const suspect =
    isTranslated === true
      ? message('adapter-read')
      : message('read-route', { method, path: path.split('?', 1)[0]! });
  return [message('never-a-value', { suspect })];
}

/** Every value that was read is a string, and some contain a written value, as in "Value: 5". */
export function valuesInText({ name }: Manifest, { written, read }: Values): Problem | null {
  const found = read.filter((value) => value !== null);
  const texts = found.filter((value) => typeof value === 'string');
  const example = texts.find((text) => text.match(/\d+/g)?.some((number) => written.has(number)));
  if (example === undefined || texts.length < found.length) return null;
  return withCoded({
    kind: 'api',
    explanation: joined(
      [
        message('values-in-text', { name }),
        phrase`  ${message('read-returned', { example: JSON.stringify(example.slice(0, shownLengthMax)) })}`,
        message('return-value-alone'),
      ],
      '\n',
    ),
  });
}

/** No read found anything, and the source code takes the key from a query parameter that reads do not send. */
export function keyNotSent(
  manifest: Manifest,
  { operations }: ApiProfile,
  values: Values,
  routes: readonly Route[],
): Problem | null {
  const [path = '', query = ''] = operations.read?.path.split('?', 2) ?? [];
  const [prefix = ''] = path.split('/{key}', 1);
  const route = routes.find((one) => takesKeyInQuery(one) && one.path.replace(/\/$/, '') === prefix);
  if (!neverFound(values) || route === undefined || prefix === path || query.includes('{key}')) return null;
  const fix = { path: `${route.path}?${route.keyParameter}={key}` };
  const suggestion = { api: withOperations(manifest.api, [['read', fix]]) };
  return withCoded({
    kind: 'api',
    explanation: joined(
      [
        message('writes-unread', { name: manifest.name, writes: values.acknowledged }),
        phrase`  ${message('key-in-query', { path, keyParameter: route.keyParameter! })}`,
        ...suggestionLines(suggestion),
      ],
      '\n',
    ),
    suggestion,
  });
}
