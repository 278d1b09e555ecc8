/** One violation: its description, a diagram of its operations, and a link to them in the explorer. */
import type { JSX } from 'preact';
import type { FoundAnomaly } from '../data/anomalies.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { capitalised, listed, plural } from '../data/format.ts';
import { paragraphs, visible } from '../data/text.ts';
import { withRoles, type HistoryView } from '../data/view.ts';
import { culpritIn, isMutual, minimalWindowOf, violationWindowOf } from '../data/violationWindow.ts';
import { linkTo } from '../explorer/filter.ts';
import { en } from '../story/en.ts';
import { describeOverlap, describeViolation } from '../story/explanation.ts';
import { ViolationOutput } from './printed.tsx';
import { SwimLanes } from '../plots/swimLanes.tsx';
import { arrowLegend } from '../data/arrows.ts';

interface ViolationProps {
  readonly view: HistoryView;
  readonly found: FoundAnomaly;
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

export function Violation({ view, found, faults }: ViolationProps): JSX.Element {
  return (
    <article id={`violation-${found.number}`}>
      <Description view={view} found={found} />
      <Diagram view={view} found={found} faults={faults} />
      <ViolationOutput view={view} found={found} />
    </article>
  );
}

function legendOf({ anomaly }: FoundAnomaly): string {
  if (!isMutual(anomaly)) return '✗ marks the incorrect operation';
  return anomaly.dependencies?.length ? arrowLegend : 'the outlined transactions contradict each other';
}

/** The page header already describes the first violation. The checker's own text adds processes and event numbers. */
function Description({ view, found }: Omit<ViolationProps, 'faults'>): JSX.Element {
  const isDescribed = found.diagnosis.witness.kind !== 'other';
  const { explanation } = found.anomaly;
  const faults = found.number > 1 ? describeOverlap(en, found.diagnosis) : undefined;
  const isInHeader = view.results.isRecorded === true && found.number === 1 && /^.{0,600}$/.test(explanation);
  return (
    <>
      {isDescribed && found.number > 1 && (
        <p class="explanation">{visible(withRoles(view, describeViolation(en, found)), 1000)}</p>
      )}
      {(isInHeader ? [] : paragraphs(withRoles(view, explanation))).map((paragraph, at) => (
        <p key={at} class={isDescribed && found.number > 1 ? 'explanation note' : 'explanation'}>
          {capitalised(paragraph)}
        </p>
      ))}
      {faults && <p class="note">{visible(withRoles(view, `${faults.label}: ${faults.text}.`), 600)}</p>}
      <p class="note">Found by {listed(found.checkers.map((name) => visible(name, 60)))}.</p>
    </>
  );
}

/** A link that opens the culprit in the explorer, with the other operations on its key. */
export function ExplorerLink({ found }: { readonly found: FoundAnomaly }): JSX.Element | null {
  const blamed = culpritIn(found);
  if (blamed === undefined) return null;
  const { key } = blamed.operation.invocation;
  const isOnKey =
    key !== undefined && found.offending.every(({ operation }) => operation.invocation.key === key);
  return (
    <a href={linkTo(blamed.index, isOnKey ? { key: visible(key) } : {})}>
      Show op {blamed.index} in the history
    </a>
  );
}

/**
 * Draws the minimal counterexample if it is small enough, and otherwise the offending operations with their
 * neighbours.
 */
function Diagram({ view, found, faults }: ViolationProps): JSX.Element {
  const minimal = minimalWindowOf(found);
  const window = minimal ?? violationWindowOf(view, found);
  const { shown, ofKey } = window;
  if (shown.length === 0) return <p class="note">The operations that prove it are not in this history.</p>;
  const { key } = found.anomaly;
  const heading = minimal
    ? `Minimal counterexample: ${plural(ofKey, 'operation')}${shown.length < ofKey ? ` (showing ${shown.length})` : ''}`
    : `Showing ${shown.length} of ${plural(ofKey, 'operation')} ${key === undefined ? 'in the history' : `on key ${visible(key, 60)}`}`;
  return (
    <>
      <h4>{heading}</h4>
      <SwimLanes
        view={view}
        found={found}
        window={window}
        faults={faults}
        of={minimal ? 'minimal' : 'surroundings'}
      />
      <p class="note">
        Time runs left to right, in order but not to scale, and {legendOf(found)}.{' '}
        <ExplorerLink found={found} />
      </p>
    </>
  );
}
