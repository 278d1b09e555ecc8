/** The space–time diagram of a simulated failure, with a pane that shows one step at a time (browser/steps.ts). */
import type { JSX } from 'preact';
import type { SimTrace } from '../../harness/contract/trace.ts';
import { fieldsOf } from '../../harness/base/json.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { atSeconds, duration, plural } from '../data/format.ts';
import { visible, visibleJson } from '../data/text.ts';
import type { HistoryView } from '../data/view.ts';
import { MessageDiagram } from './diagram.tsx';
import { storyOf, type NodeAtStep, type Step } from './story.ts';

interface StoryProps {
  readonly view: HistoryView;
  readonly trace: SimTrace;
  readonly found: FoundAnomaly | undefined;
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

const logLinesMax = 12;

export const storyStyle = `
.state-note rect{fill:var(--panel);stroke:var(--muted)}
.messages .state-note text{stroke:none}
.state-note.wrong rect{stroke:var(--bad);stroke-width:2}
.messages .state-note.wrong text{fill:var(--bad);font-weight:700}
#story .message{cursor:pointer}
#story .message.later{opacity:.25}
#story .message.current .way{stroke-width:3.5}
#story .message.current text{font-weight:700}
#story-steps{position:sticky;bottom:0;background:var(--panel);border-top:1px solid var(--line);padding-top:8px}
#story-steps p{margin:0 0 6px}
.step-panes{display:grid;grid-auto-flow:column;grid-auto-columns:minmax(190px,1fr);gap:16px;height:150px;overflow:auto}
.step-panes h5{margin:0 0 2px;font-size:13px}
.step-panes mark{background:none;color:inherit;font-weight:700;text-decoration:underline}
@media print{#story-steps{display:none}}`;

export function StoryPanel({ view, trace, found, faults }: StoryProps): JSX.Element {
  const { picture, steps, omitted } = storyOf(view, trace, found);
  const title = 'What led to the violation';
  return (
    <section id="story" tabindex={0}>
      <h2>{title}</h2>
      <p class="note">
        Time runs downwards, in order but not to scale. Only messages sent in the causal past of the violation
        are shown{omitted > 0 && ` (the earliest ${omitted} are omitted)`}. “3 ×” marks a message sent three
        times, and ✕ marks a message that did not arrive. Click a message, or step with <kbd>←</kbd>{' '}
        <kbd>→</kbd>.
      </p>
      <MessageDiagram picture={picture} faults={faults} title={title} />
      <div id="story-steps" aria-live="polite">
        {steps.map((step, at) => (
          <div key={at} hidden>
            <p>
              <b>
                Step {at + 1} of {steps.length}
              </b>
              , {atSeconds(step.arrow.endNs)}: {describeStep(step)}
            </p>
            <div class="step-panes">
              <div>
                <h5>{step.content === undefined ? 'operation' : 'message'}</h5>
                <pre>{step.content === undefined ? step.arrow.title : visibleJson(step.content, 1500)}</pre>
              </div>
              {step.nodes.map((node, column) => (
                <NodePane key={node.node} now={node} before={steps[at - 1]?.nodes[column]} />
              ))}
            </div>
          </div>
        ))}
      </div>
    </section>
  );
}

function describeStep({ arrow: { from, to, kind, label, isStopped, startNs, endNs } }: Step): string {
  const [sender, receiver] = [visible(from, 30), visible(to, 30)];
  if (kind === 'request') return `${sender} sends ${receiver} a request: ${label}`;
  if (kind === 'answer') return `${sender} responds to ${receiver}: ${label}`;
  if (isStopped) return `a message from ${sender} does not reach ${receiver}: ${label}`;
  return `${receiver} receives a message from ${sender} after ${duration(endNs - startNs)}: ${label}`;
}

/** Shows a node's state and output at one step. Changed fields come first and are highlighted. */
function NodePane({
  now,
  before,
}: {
  readonly now: NodeAtStep;
  readonly before: NodeAtStep | undefined;
}): JSX.Element {
  const linesOf = (node: NodeAtStep | undefined): readonly string[] =>
    Object.entries(fieldsOf(node?.state?.state)).map(
      ([name, value]) => `${name}: ${visibleJson(value, 400)}\n`,
    );
  const [fields, earlier] = [linesOf(now), linesOf(before ?? now)];
  const printed = now.logs
    .map(({ text }) => text)
    .join('')
    .split('\n')
    .filter(Boolean);
  const skipped = printed.length - logLinesMax;
  return (
    <div>
      <h5>{now.node}</h5>
      <pre>
        <mark>{fields.filter((line) => !earlier.includes(line)).join('')}</mark>
        {fields.filter((line) => earlier.includes(line)).join('')}
        {skipped > 0 && `(${plural(skipped, 'earlier line')})\n`}
        {printed.slice(-logLinesMax).map((line) => `${visible(line, 300)}\n`)}
      </pre>
    </div>
  );
}
