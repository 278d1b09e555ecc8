/** Receives the samples of the nodes' state, from either runtime, and keeps them. Samples are not part of the history. */
import { fieldsOf } from '../../base/json.ts';
import type { StateSample, StateSource } from '../../contract/state.ts';
import { StateLog } from './stateLog.ts';

export class StateWatch {
  readonly source: StateSource;
  readonly log = new StateLog();

  constructor(source: StateSource) {
    this.source = source;
  }

  add({ node, life, outcome }: StateSample, nowNs: number): void {
    if (outcome.kind !== 'answer' || outcome.status !== 200) return;
    const { within, raft } = this.source;
    const state = within === undefined ? outcome.body : fieldsOf(outcome.body)[within];
    if (state === undefined || state === null) return;
    this.log.add(nowNs, node, life, state, raft?.read(state).raft);
  }
}
