/**
 * The pane that shows one step at a time: its message, and each node's state and output. Every part says for which
 * steps it holds, so a state is in the page only once. browser/steps.ts shows the parts of the current step.
 */
import type { ComponentChildren, JSX } from 'preact';
import type { NodeLog, NodeState } from '../../harness/contract/trace.ts';
import { atSeconds, plural } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { Fields } from '../state/fields.tsx';
import { NodeStateView } from '../state/nodeState.tsx';
import { nameOfLane } from './diagram.tsx';
import type { AtStep, Step, Story } from './story.ts';

interface StepperProps {
  readonly story: Story;
  /** At most one for each node and step. */
  readonly states: readonly AtStep<NodeState>[];
  readonly logs: readonly AtStep<NodeLog>[];
  /** The program's code for each step. */
  readonly code?: readonly JSX.Element[] | undefined;
}

const logLinesMax = 8;

export function Stepper({ story: { lanes, steps }, states, logs, code }: StepperProps): JSX.Element {
  const nodes = lanes.filter((lane) => [...states, ...logs].some(({ recorded }) => recorded.node === lane));
  return (
    <div id="story-steps" hidden>
      <div class="step-bar">
        <button type="button" id="step-back" aria-label="Previous step">
          ←
        </button>
        <button type="button" id="step-on" aria-label="Next step">
          →
        </button>
        <div aria-live="polite">
          <Part from={-1}>Step through the diagram, or click a row.</Part>
          {steps.map((step, at) => (
            <Part key={at} from={at}>
              <b>
                Step {at + 1} of {steps.length}
              </b>
              , {atSeconds(step.timeNs)}: {describeStep(step)}
            </Part>
          ))}
        </div>
      </div>
      <div class="step-panes" data-from={0} data-to={steps.length} hidden>
        <div class="step-body">
          {steps.map(({ content, label, aside }, at) => (
            <Part key={at} from={at}>
              {content === undefined ? `${label} (${aside})` : <Fields json={content} />}
            </Part>
          ))}
        </div>
        {code && (
          <div class="step-code">
            {code.map((own, at) => (
              <Part key={at} from={at}>
                {own}
              </Part>
            ))}
          </div>
        )}
        {nodes.map((node) => (
          <div key={node}>
            <States
              node={node}
              states={states.filter(({ recorded }) => recorded.node === node)}
              to={steps.length}
            />
            <Output logs={logs.filter(({ recorded }) => recorded.node === node)} />
          </div>
        ))}
      </div>
    </div>
  );
}

function Part(props: {
  readonly from: number;
  readonly to?: number;
  readonly children: ComponentChildren;
}): JSX.Element {
  return (
    <div data-from={props.from} data-to={props.to ?? props.from} hidden>
      {props.children}
    </div>
  );
}

function describeStep({ arrow, kind, label }: Step): string {
  if (arrow === undefined) return label;
  const [from, to] = [nameOfLane(arrow.from), nameOfLane(arrow.to)];
  if (kind === 'request') return `a client asks ${to}`;
  if (kind === 'answer') return `${from} responds`;
  return arrow.isLost
    ? `a message from ${from} does not reach ${to}`
    : `${to} receives a message from ${from}`;
}

function States({
  node,
  states,
  to,
}: Pick<StepperProps, 'states'> & { readonly node: string; readonly to: number }): JSX.Element {
  return (
    <>
      <h5>{nameOfLane(node)}</h5>
      {states.map(({ step, recorded }, at) => (
        <Part key={step} from={step} to={(states[at + 1]?.step ?? to) - 1}>
          <small>as of {atSeconds(recorded.timeNs)}</small>
          <NodeStateView now={recorded} before={states[at - 1]?.recorded} />
        </Part>
      ))}
    </>
  );
}

/** What a node printed between each step and the next. The first step also has what came before it. */
function Output({ logs }: Pick<StepperProps, 'logs'>): JSX.Element {
  const texts = new Map<number, string>();
  for (const { step, recorded } of logs) {
    const at = Math.max(0, step);
    texts.set(at, (texts.get(at) ?? '') + recorded.text);
  }
  return (
    <>
      {[...texts].map(([step, text]) => {
        const lines = text.split('\n').filter(Boolean);
        return (
          <Part key={step} from={step}>
            <pre>
              {lines.length > logLinesMax && `(${plural(lines.length - logLinesMax, 'earlier line')})\n`}
              {lines.slice(-logLinesMax).map((line) => `${visible(line, 200)}\n`)}
            </pre>
          </Part>
        );
      })}
    </>
  );
}
