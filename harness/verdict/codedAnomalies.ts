/**
 * Gives each anomaly a message, from its kind and the operations that prove it. This happens after the check, so checkers spend no
 * time on languages.
 */
import { operationPhrase } from '../checkers/describe.ts';
import type { Operation } from '../contract/event.ts';
import { guarantees } from '../contract/guarantee.ts';
import { kindInSpanish } from '../contract/messages/anomalyKinds.ts';
import { listOf, message, phrase, type Phrase } from '../contract/messages/index.ts';
import type { Anomaly, Verdict } from '../contract/verdict.ts';
import type { History } from '../history/columns/history.ts';
import { operationsAt } from '../history/operationsAt.ts';
import { describeValue, elideMiddle, onlyAcknowledges } from '../specs/describe.ts';
import type { CheckOutcome } from './runChecks.ts';

interface Scope {
  /** Only the first anomaly of each verdict is shown. Explaining the others may take long. */
  readonly isBrief?: boolean;
  /** A user's checker may give another meaning to the name of a kind. */
  readonly hasOwnCheckers?: boolean;
}

export function withCodedAnomalies(
  { history, checkers }: Pick<CheckOutcome, 'history' | 'checkers'>,
  { isBrief = false, hasOwnCheckers = false }: Scope = {},
): ReadonlyMap<string, Verdict> {
  const coded = new Map(checkers);
  for (const [name, verdict] of checkers) {
    if (verdict.valid !== false || (hasOwnCheckers && !guarantees.some((level) => level === name))) continue;
    const anomalies = verdict.anomalies.map((one, at) =>
      isBrief && at > 0 ? one : withMessage(one, history),
    );
    coded.set(name, { ...verdict, anomalies });
  }
  return coded;
}

function withMessage(anomaly: Anomaly, history: History): Anomaly {
  const { kind, ops, explanation: english, transactions = [] } = anomaly;
  if (anomaly.coded !== undefined || kindInSpanish(kind) === undefined) return anomaly;
  const described = operationsAt(history, ops).map((operation) => {
    const number = transactions.indexOf(operation.invocation.index) + 1;
    return phrase`${number === 0 ? '' : `T${number} = `}${operationPhrase(operation)}${outcomeOf(operation)}`;
  });
  return { ...anomaly, coded: [message('anomaly', { english, kind, operations: listOf(described, 'and') })] };
}

function outcomeOf({ invocation, completion }: Operation): Phrase {
  if (completion?.type !== 'ok')
    return phrase` → ${message(completion?.type === 'fail' ? 'failed' : 'outcome-unknown')}`;
  return onlyAcknowledges(invocation, completion.value)
    ? ''
    : ` → ${elideMiddle(describeValue(completion.value))}`;
}
