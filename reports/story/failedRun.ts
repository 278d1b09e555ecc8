/** What the account of a failure is made from. */
import type { OpList } from '../../harness/contract/event.ts';
import type { Phrase } from '../../harness/contract/messages/index.ts';
import type { InternalFailure, Results } from '../../harness/contract/results.ts';
import type { SimTrace } from '../../harness/contract/trace.ts';
import type { CheckedHistory, FoundAnomaly } from '../data/anomalies.ts';
import type { Checked } from './context.ts';

/** What a run recorded besides its history and results, as far as that is known. */
export interface Recorded extends Pick<CheckedHistory, 'config' | 'messages' | 'states' | 'outputOf'> {
  /** Only a simulated run has it. */
  readonly trace?: (Pick<SimTrace, 'messages'> & Partial<SimTrace>) | undefined;
  /** The mistake that the run's directed test looks for. */
  readonly mistake?: Phrase | undefined;
  /** An invariant that the nodes broke, even if `results` leave it out to show what clients saw. */
  readonly brokenInvariant?: InternalFailure | undefined;
}

export interface FailedRun extends Recorded, Pick<CheckedHistory, 'operations' | 'bands'> {
  readonly history: OpList;
  readonly results: Pick<Checked, 'guarantee' | 'system'> & Pick<Results, 'internalFailure'>;
}

export type Violation = Pick<FoundAnomaly, 'anomaly' | 'checkers' | 'diagnosis' | 'lostWrite'> &
  Partial<Pick<FoundAnomaly, 'offending' | 'minimal' | 'timeNs'>>;
