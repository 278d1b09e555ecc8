/**
 * Warns about kinds of operation that never succeeded. Their errors usually reveal a bug in the program or a mistake
 * in the description of its API.
 */
import { appendTo } from '../checkers/graph/groups.ts';
import { toWire } from '../client/profile.ts';
import type { Action } from '../contract/action.ts';
import { distinct, joined, message, phrase, type Phrase } from '../contract/messages/index.ts';
import { storedPhrase } from '../contract/messages/stored.ts';
import { isCrashSymptom, withoutStatus } from '../contract/operationError.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Op } from '../contract/event.ts';
import { truncate } from '../text/truncate.ts';

/** The last lines that a node had printed at the given time. */
export type PrintedBy = (
  node: string,
  timeNs: number,
) => { readonly stdout: readonly string[]; readonly stderr: readonly string[] } | undefined;

const errorsMax = 5;

/**
 * One warning, naming the route, for each kind of operation that never succeeded, plus any uncaught errors that the
 * program printed. O(events).
 */
export function failureWarnings(
  history: readonly Op[],
  profile: ApiProfile,
  actionOf: (invocation: Op) => Action,
  printedBy: PrintedBy = () => undefined,
): readonly Phrase[] {
  const byKind = new Map<string, Op[]>();
  for (const op of history) if (op.process !== 'nemesis') appendTo(byKind, op.f, op);
  const printed: Phrase[] = [];
  const warnings = [...byKind].flatMap(([f, events]) => {
    if (events.some(({ type }) => type === 'ok')) return [];
    const invocation = events[0]!;
    const ended = events.filter(({ type }) => type !== 'invoke');
    const groups = commonErrors(ended.filter(({ error }) => error !== undefined));
    const isTranslated = profile.isTranslated === true;
    const describe = (error: string): Phrase =>
      isTranslated ? storedPhrase(truncate(withoutStatus(error))) : describeError(error);
    for (const [error, [{ node = '', timeNs } = invocation]] of groups) {
      const why = isCrashSymptom(error) ? errorIn(printedBy(node, timeNs)) : undefined;
      if (why !== undefined) printed.push(message('node-printed', { node, output: truncate(why) }));
    }
    const [first] = groups;
    if (first === undefined) return [];
    const { method, path } = toWire(profile, actionOf(invocation));
    const route = isTranslated ? path.slice(1) : `${method} ${path}`;
    const details =
      groups.length === 1
        ? [message('ended-with', { failed: first[1].length, count: ended.length, why: describe(first[0]) })]
        : groups.map(
            ([error, ops]) =>
              phrase`${[...new Set(ops.map(({ node }) => node))].join(', ')}: ${describe(error)}`,
          );
    const hint = profile.name === 'operations' && first[0] === 'timeout' ? message('raise-timeout') : '';
    return [
      message('never-succeeded', {
        operation: route === f || route === 'call' ? f : `${f} (${route})`,
        why: joined(details, '; '),
        advice: hint,
      }),
    ];
  });
  return [...warnings, ...distinct(printed)];
}

/**
 * The most common error of each node, with the operations that got it. Counting over all nodes would let the followers'
 * rejections hide the leader's error.
 */
function commonErrors(failed: readonly Op[]): readonly (readonly [error: string, ops: readonly Op[]])[] {
  const nodes = [...new Set(failed.map(({ node = '' }) => node))].sort();
  const common = nodes.flatMap((name) =>
    withMostCommonError(failed.filter(({ node = '' }) => node === name)),
  );
  const errors = [...new Set(common.map(({ error = '' }) => error))].slice(0, errorsMax);
  return errors.map((error) => [error, common.filter((op) => op.error === error)]);
}

/** The operations with the most common error. */
function withMostCommonError(failed: readonly Op[]): readonly Op[] {
  const byError = new Map<string, Op[]>();
  for (const op of failed) appendTo(byError, op.error ?? '', op);
  return [...byError.values()].reduce((most, group) => (group.length > most.length ? group : most), []);
}

const errorLine = /^\s*(?:[\w.$]*(?:Error|Exception)\b|Exception in thread |panic: |thread '.*' panicked)/;
/** Connection errors, which faults are expected to cause. */
const connectionError = /connect|pipe|socket|reset|refused|timed? ?out|urlopen/i;

function errorIn(printed: ReturnType<PrintedBy>): string | undefined {
  const lines = [...(printed?.stdout ?? []), ...(printed?.stderr ?? [])];
  return lines.findLast((line) => errorLine.test(line) && !connectionError.test(line))?.trim();
}

function describeError(error: string): Phrase {
  if (/^2\d\d$/.test(error)) return message('only-200', { status: error });
  return /^\d{3}$/.test(error) ? `HTTP ${error}` : storedPhrase(truncate(error));
}
