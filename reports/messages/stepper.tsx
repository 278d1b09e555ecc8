/**
 * The pane that shows one step at a time: its message, and each node's state and output. Every part says for which
 * steps it holds, so a state is in the page only once. browser/steps.ts shows the parts of the current step.
 */
import type { ComponentChildren, JSX } from 'preact';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { NodeLog, NodeState } from '../../harness/contract/trace.ts';
import { atSeconds, plural, pluralEs } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { Fields } from '../state/fields.tsx';
import { NodeStateView } from '../state/nodeState.tsx';
import { nameOfLane } from './diagram.tsx';
import type { AtStep, Step, Story } from './story.ts';

const english = {
  previous: 'Previous step',
  next: 'Next step',
  hint: 'Step through the diagram, or click a row.',
  step: (number: number, all: number) => `Step ${number} of ${all}`,
  asks: (node: string) => `a client asks ${node}`,
  responds: (node: string) => `${node} responds`,
  lost: (from: string, to: string) => `a message from ${from} does not reach ${to}`,
  receives: (from: string, to: string) => `${to} receives a message from ${from}`,
  asOf: 'as of',
  earlier: (lines: number) => plural(lines, 'earlier line'),
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    previous: 'Paso anterior',
    next: 'Paso siguiente',
    hint: 'Recorre el diagrama paso a paso, o haz clic en una fila.',
    step: (number, all) => `Paso ${number} de ${all}`,
    asks: (node) => `un cliente envía una solicitud a ${node}`,
    responds: (node) => `${node} responde`,
    lost: (from, to) => `un mensaje de ${from} no llega a ${to}`,
    receives: (from, to) => `${to} recibe un mensaje de ${from}`,
    asOf: 'a los',
    earlier: (lines) => pluralEs(lines, 'línea anterior', 'líneas anteriores'),
  },
};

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
  const language = useLanguage();
  const words = texts[language];
  const nodes = lanes.filter((lane) => [...states, ...logs].some(({ recorded }) => recorded.node === lane));
  return (
    <div id="story-steps" hidden>
      <div class="step-bar">
        <button type="button" id="step-back" aria-label={words.previous}>
          ←
        </button>
        <button type="button" id="step-on" aria-label={words.next}>
          →
        </button>
        <div aria-live="polite">
          <Part from={-1}>{words.hint}</Part>
          {steps.map((step, at) => (
            <Part key={at} from={at}>
              <b>{words.step(at + 1, steps.length)}</b>, {atSeconds(step.timeNs, language)}:{' '}
              {describeStep(step, language)}
            </Part>
          ))}
        </div>
      </div>
      <div class="step-panes" tabindex={0} data-from={0} data-to={steps.length} hidden>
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

function describeStep({ arrow, kind, label }: Step, language: Language): string {
  const words = texts[language];
  if (arrow === undefined) return label;
  const [from, to] = [nameOfLane(arrow.from, language), nameOfLane(arrow.to, language)];
  if (kind === 'request') return words.asks(to);
  if (kind === 'answer') return words.responds(from);
  return arrow.isLost ? words.lost(from, to) : words.receives(from, to);
}

function States({
  node,
  states,
  to,
}: Pick<StepperProps, 'states'> & { readonly node: string; readonly to: number }): JSX.Element {
  const language = useLanguage();
  return (
    <>
      <h5>{nameOfLane(node, language)}</h5>
      {states.map(({ step, recorded }, at) => (
        <Part key={step} from={step} to={(states[at + 1]?.step ?? to) - 1}>
          <small>
            {texts[language].asOf} {atSeconds(recorded.timeNs, language)}
          </small>
          <NodeStateView now={recorded} before={states[at - 1]?.recorded} />
        </Part>
      ))}
    </>
  );
}

/** What a node printed between each step and the next. The first step also has what came before it. */
function Output({ logs }: Pick<StepperProps, 'logs'>): JSX.Element {
  const words = useWords(texts);
  const printed = new Map<number, string>();
  for (const { step, recorded } of logs) {
    const at = Math.max(0, step);
    printed.set(at, (printed.get(at) ?? '') + recorded.text);
  }
  return (
    <>
      {[...printed].map(([step, text]) => {
        const lines = text.split('\n').filter(Boolean);
        return (
          <Part key={step} from={step}>
            <pre>
              {lines.length > logLinesMax && `(${words.earlier(lines.length - logLinesMax)})\n`}
              {lines.slice(-logLinesMax).map((line) => `${visible(line, 200)}\n`)}
            </pre>
          </Part>
        );
      })}
    </>
  );
}
