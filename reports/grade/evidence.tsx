/** The counterexample for a failed item: a diagram of the few operations involved, and the expected value. */
import type { JSX } from 'preact';
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Op } from '../../harness/contract/event.ts';
import { isAssertion } from '../../harness/contract/functionEvents.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { Results } from '../../harness/contract/results.ts';
import { anomaliesOf, type FoundAnomaly } from '../data/anomalies.ts';
import { valueInWords } from '../data/describe.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { viewOf, type ReportView } from '../data/view.ts';
import { lostWriteOf, minimalWindowOf, violationWindowOf, withMentioned } from '../data/violationWindow.ts';
import { fittingEnd, SwimLanes } from '../plots/swimLanes.tsx';
import type { Witness } from '../story/witness.ts';
import type { GradeWords } from './words.ts';

/** The stored run of a failed trial. */
export interface Evidence {
  readonly config: RunConfig;
  readonly history: readonly Op[];
  readonly results: Results;
  /** The error that the program printed. */
  readonly printed?: string | undefined;
}

/** The simplest violation of a run. */
export interface Proof {
  readonly view: ReportView;
  readonly found: FoundAnomaly;
  readonly printed: string | undefined;
}

/** `number` keeps element ids unique among a page's diagrams. Returns undefined if there is no violation. */
export function proofIn(evidence: Evidence, number: number, language: Language): Proof | undefined {
  const view = viewOf({ ...evidence, environment: {}, language });
  const [found] = anomaliesOf(view);
  return found && { view, found: { ...found, number }, printed: evidence.printed };
}

export function Picture({
  proof: { view, found },
  faults,
  words,
}: {
  readonly proof: Proof;
  readonly faults: ReadonlyMap<string, FaultPlot>;
  readonly words: GradeWords;
}): JSX.Element | null {
  const lostWrite = lostWriteOf(view, found);
  // The read alone would not show what it lacks.
  const needsSurroundings = found.anomaly.kind === 'not-repaired' && lostWrite === undefined;
  const minimal = needsSurroundings ? undefined : minimalWindowOf(found);
  const whole = withMentioned(view, found, minimal ?? violationWindowOf(view, found));
  // This page's script does not scroll to the last request.
  const window = isAssertion(found.anomaly) ? fittingEnd({ view, found, window: whole }) : whole;
  if (window.shown.length === 0) return null;
  const of = minimal === undefined ? 'surroundings' : 'minimal';
  return (
    <figure>
      <SwimLanes
        view={view}
        found={found}
        window={window}
        faults={faults}
        of={of}
        hasFaults
        noun={words.client}
      />
      {minimal?.culprit && (
        <figcaption class="note">{lostWrite ? words.proofOfLoss : words.proof}</figcaption>
      )}
      {isAssertion(found.anomaly) && <figcaption class="note">{words.lastRequests}</figcaption>}
    </figure>
  );
}

/** The value that a correct system would have returned; undefined if there are many possibilities. */
export function expectedValue(witness: Witness): string | undefined {
  switch (witness.kind) {
    case 'stale':
      return witness.isElement ? undefined : valueInWords(witness.newer.value);
    case 'sum':
      return `${witness.side === 'less' ? '≥' : '≤'} ${witness.earlier ? valueInWords(witness.earlier.value) : witness.bound}`;
    default:
      return undefined;
  }
}
