/** The refusals of a history that were only assumed (`Op.assumed`): the history without them, and the declaration that would state them. */
import type { JsonObject } from '../base/json.ts';
import { declarationOf } from '../contract/apiProfile.ts';
import type { Op, Process } from '../contract/event.ts';
import { listOf, message, type Phrase } from '../contract/messages/index.ts';
import { printedMissing } from '../contract/operationError.ts';
import { History } from './columns/history.ts';

/** Each operation ends as it would have with nothing assumed. Indices stay the same. O(events). */
export function withoutAssumedRefusals(history: History): History {
  if (history.events.assumed === undefined) return history;
  const invocations = new Map<Process, Op>();
  const ops = Array.from(history.ops(), (op): Op => {
    if (op.type === 'invoke') invocations.set(op.process, op);
    if (op.assumed === undefined) return op;
    const { refusal: _, assumed, ...plain } = op;
    // A refused sale is recorded with a result.
    const { value } = assumed.otherwise === 'ok' ? op : invocations.get(op.process)!;
    return { ...plain, type: assumed.otherwise, value };
  });
  return History.of(ops).readAs(history.reading);
}

/** Of each kind of operation, it quotes a response among the events of `proof` if it can. Requires some assumed refusal. */
export function assumptionOf(
  history: History,
  proof: readonly number[],
): { readonly what: Phrase; readonly statedBy: JsonObject; readonly advice?: Phrase } {
  const assumed = Array.from(history.events.assumed!.keys(), (index) => history.op(index));
  // Workloads have several names for the action `read`.
  const kindOf = ({ f, error }: Op): string => (error === printedMissing ? 'read' : f);
  const kinds = [...new Set(assumed.map(kindOf))];
  const ofKind = (kind: string): readonly Op[] => assumed.filter((op) => kindOf(op) === kind);
  const clauses = kinds.map((kind) => {
    if (kind === 'read') return message('assumed-missing');
    const { error = '' } = ofKind(kind).findLast(({ index }) => proof.includes(index)) ?? ofKind(kind)[0]!;
    return message('assumed-refusal', { kind, response: error });
  });
  const what = listOf(clauses, 'and');
  if (assumed[0]!.assumed!.response === undefined)
    return { what, statedBy: {}, advice: message('throw-refused') };
  const operations = Object.fromEntries(
    kinds.map((kind) => [kind, { refusals: declarationOf(ofKind(kind).map((op) => op.assumed!)) }]),
  );
  return { what, statedBy: { api: { operations } } };
}
