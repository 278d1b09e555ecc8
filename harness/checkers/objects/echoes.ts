/** Checks that every response equals its request. O(operations). */
import type { AnomalyKind } from '../../contract/messages/anomalyKinds.ts';
import { message, withCoded } from '../../contract/messages/index.ts';
import type { Anomaly } from '../../contract/verdict.ts';
import { describeValue, sameValue } from '../../specs/describe.ts';
import type { Checker } from '../checker.ts';
import { describeOperation, indicesOf } from '../describe.ts';
import { conclude } from '../conclude.ts';

export function echoes(): Checker {
  return {
    name: 'echoes',
    ...withCoded({ meaning: message('checks-echoes') }),
    evidence: ['success'],
    check: (history) => {
      const succeeded = [...history.pairs()].filter(({ completion }) => completion?.type === 'ok');
      const anomalies = succeeded
        .filter(({ invocation, completion }) => !sameValue(invocation.value, completion?.value ?? null))
        .map((operation): Anomaly => ({
          kind: 'other-echo' satisfies AnomalyKind,
          ops: indicesOf(operation),
          explanation: `${describeOperation(operation)} returned ${describeValue(operation.completion?.value ?? null)}`,
        }));
      return conclude(
        anomalies,
        { answered: succeeded.length },
        succeeded.length > 0 ? undefined : 'nothing to check: no request succeeded',
      );
    },
  };
}
