/** Tells a history of rounds (harness/contract/round.ts), one sentence for each. */
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import { operationsOf, type Op } from '../../harness/contract/event.ts';
import { roundEvents } from '../../harness/contract/round.ts';
import { listed } from './format.ts';
import { visible, visibleJson } from './text.ts';

const absences = new Map<Json | undefined, string>([
  ['hold', 'cut off, messages held'],
  ['drop', 'cut off, messages lost'],
  ['pause', 'paused'],
  ['kill', 'down'],
]);

/** Empty for any other history. What follows `untilNs` or the last round is left out. O(events). */
export function roundSentences(history: readonly Op[], untilNs = Infinity): readonly string[] {
  if (!history.some(startsRound)) return [];
  const completions = new Map(
    operationsOf(history).map(({ invocation, completion }) => [invocation, completion]),
  );
  const rounds: string[][] = [];
  for (const op of history) {
    if (op.timeNs > untilNs || (op.process === 'nemesis' && op.f === 'heal')) break;
    if (startsRound(op)) rounds.push([]);
    const clause = op.type === 'invoke' ? operationClause(op, completions.get(op)) : eventClause(op);
    const clauses = rounds.at(-1);
    if (clause !== undefined && (op.type === 'invoke' || !clauses?.includes(clause))) clauses?.push(clause);
  }
  return rounds.map((clauses) => clauses.join('; '));
}

function startsRound({ process, f }: Op): boolean {
  return process === 'nemesis' && f === roundEvents.start;
}

function operationClause({ f, value, node }: Op, completion: Op | undefined): string {
  const request = `${visible(f, 20)}${value === null ? '' : ` ${textOf(value)}`} at ${textOf(node)}`;
  if (completion?.type === 'ok')
    return value === null ? `${request} returns ${textOf(completion.value)}` : `${request} succeeds`;
  return completion?.type === 'fail' ? `${request} fails` : `${request} is left open`;
}

/** Undefined unless it is an event of a round. */
export function eventClause({ process, f, value }: Op): string | undefined {
  if (process !== 'nemesis') return undefined;
  const { group, absent, absence, restarted, node, term, at, change, member } = fieldsOf(value);
  switch (f) {
    case roundEvents.start: {
      const others = textsOf(absent);
      const nodes =
        others.length === 0
          ? 'all nodes'
          : `${listed(textsOf(group))} (${listed(others)} ${absences.get(absence) ?? 'away'})`;
      return restarted === undefined ? nodes : `${nodes}; ${textOf(restarted)} restarts`;
    }
    case roundEvents.leader:
      return term === 0 ? `${textOf(node)} leads` : `${textOf(node)} leads term ${textOf(term)}`;
    case roundEvents.change:
      return `${textOf(at)} is asked to ${textOf(change)} ${textOf(member)}`;
    default:
      return undefined;
  }
}

function textOf(value: Json | undefined): string {
  return typeof value === 'string' ? visible(value, 40) : visibleJson(value ?? null, 40);
}

function textsOf(list: Json | undefined): readonly string[] {
  return Array.isArray(list) ? (list as readonly Json[]).map(textOf) : [];
}
