/** Every answer is what was asked. O(operations). */
import type { Anomaly } from '../../contract/verdict.ts';
import { describeValue, sameValue } from '../../specs/describe.ts';
import type { Checker } from '../checker.ts';
import { describeOperation, indicesOf } from '../describe.ts';
import { conclude } from '../undecided.ts';

export function echoes(): Checker {
  return {
    name: 'echoes',
    meaning: 'what is answered is what was said',
    check: (history) => {
      const answered = [...history.pairs()].filter(({ completion }) => completion?.type === 'ok');
      const anomalies = answered
        .filter(({ invocation, completion }) => !sameValue(invocation.value, completion?.value ?? null))
        .map((operation): Anomaly => ({
          kind: 'other-echo',
          ops: indicesOf(operation),
          explanation: `${describeOperation(operation)} was answered ${describeValue(operation.completion?.value ?? null)}`,
        }));
      return conclude(
        anomalies,
        { answered: answered.length },
        answered.length > 0 ? undefined : 'there is nothing to judge: nothing was answered',
      );
    },
  };
}
