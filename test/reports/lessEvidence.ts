/** The law that a poorer record of a run never adds a cause. */
import assert from 'node:assert/strict';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import { anomaliesOf, type CheckedHistory } from '../../reports/data/anomalies.ts';
import { findIn } from '../../reports/messages/transit.ts';
import type { Diagnosis } from '../../reports/story/diagnosis.ts';
import { observationsOf } from '../../reports/story/witness.ts';

const unreadable = (record: MessageRecord): MessageRecord => ({ ...record, message: { type: '57 bytes' } });

/** The run with parts of its record taken away. `cutNs` lies within its violation. */
function poorerRecords(run: CheckedHistory, cutNs: number): Readonly<Record<string, CheckedHistory>> {
  const { trace, states = trace?.states } = run;
  const bare = { ...run, trace: undefined, states: undefined, outputOf: () => '' };
  if (trace === undefined) return { 'only the history': bare };
  const { messages } = trace;
  const early = Object.assign(findIn(messages.filter(({ timeNs }) => timeNs < cutNs)), {
    isComplete: (_: number, toNs: number) => toNs < cutNs,
  });
  const late = Object.assign(findIn(messages.filter(({ timeNs }) => timeNs > cutNs)), {
    isComplete: (fromNs: number) => fromNs > cutNs,
  });
  const mixed = messages.map((each, at) => (at % 2 === 0 ? unreadable(each) : each));
  return {
    'only the history': bare,
    'no states': { ...bare, trace: { messages } },
    'no messages': { ...bare, states },
    'unreadable messages': { ...bare, states, trace: { messages: messages.map(unreadable) } },
    'some unreadable messages': { ...bare, states, trace: { messages: mixed } },
    'a log that ends early': { ...bare, states, messages: early },
    'a log that starts late': { ...bare, states, messages: late },
  };
}

/** `whole` is the diagnosis of the run's first violation, from its whole record. */
export function assertLessEvidenceAddsNoCause(run: CheckedHistory, whole: Diagnosis): void {
  const [culprit, other = culprit] = observationsOf(whole.witness);
  const fromNs = (whole.loss?.had ?? other)?.operation.endNs ?? 0;
  const cutNs = (fromNs + (culprit?.operation.startNs ?? 0)) / 2;
  for (const [name, poorer] of Object.entries(poorerRecords(run, cutNs)))
    for (const cause of anomaliesOf(poorer)[0]?.diagnosis.observed ?? [])
      assert.ok(whole.observed?.includes(cause), `${cause} appears only with ${name}`);
}
