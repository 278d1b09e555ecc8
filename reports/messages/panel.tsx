/** The message diagram of the first violation, or of the slowest operation if the run has no violation. */
import type { JSX } from 'preact';
import type { FoundAnomaly } from '../data/anomalies.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { duration } from '../data/format.ts';
import { visible, visibleJson } from '../data/text.ts';
import type { HistoryView } from '../data/view.ts';
import { NodeOutput } from '../panels/printed.tsx';
import { observationOf } from '../story/observations.ts';
import { MessageDiagram } from './diagram.tsx';
import { findingOf } from './finding.ts';
import { pictureOf } from './picture.ts';
import { traceOf, traceOfSlowest, type Trace } from './trace.ts';

interface MessagesProps {
  readonly view: HistoryView;
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

export function ViolationMessages({
  view,
  found,
  faults,
}: MessagesProps & { readonly found: FoundAnomaly }): JSX.Element | null {
  const { messages, operations, bands } = view;
  if (messages === undefined) return null;
  const trace = traceOf(found, { operations, bands, find: messages });
  if (trace.operations.length === 0) return null;
  const finding = findingOf(trace, messages);
  return (
    <>
      <h4>Messages between the nodes</h4>
      {finding !== undefined && <p class="explanation">{finding}</p>}
      <MessageDiagram
        picture={pictureOf(trace, bands)}
        faults={faults}
        title="Messages around the violation"
      />
      <Legend trace={trace} />
    </>
  );
}

export function SlowestOperation({ view, faults }: MessagesProps): JSX.Element | null {
  const { messages, operations, bands } = view;
  const trace = messages && traceOfSlowest({ operations, bands, find: messages });
  if (trace?.blamed === undefined) return null;
  const { startNs, endNs } = trace.blamed;
  const title = `The slowest operation took ${duration(endNs - startNs)}`;
  return (
    <section id="messages">
      <h2>{title}</h2>
      <MessageDiagram picture={pictureOf(trace, bands)} faults={faults} title={title} />
      <Legend trace={trace} />
      <NodeOutput view={view} moments={[{ node: observationOf(trace.blamed).node, endNs }]} />
    </section>
  );
}

function Legend({ trace: { subject, transits } }: { readonly trace: Trace }): JSX.Element {
  return (
    <p class="note">
      Vertical lines are nodes, clients (dotted) and services (dashed), and arrows are messages. Time runs
      downwards, in order but not to scale.
      {subject !== undefined &&
        ` A thick line means that the node has received ${visibleJson(subject.value, 40)}${subject.key === undefined ? '' : ` for ${visible(subject.key, 40)}`}.`}{' '}
      {transits.some(({ arrivalsNs }) => arrivalsNs.length === 0) &&
        '✕ marks a message that was lost or still in transit. '}
      Only the relevant messages are shown; the rest are in messages.jsonl.
    </p>
  );
}
