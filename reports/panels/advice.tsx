/** The rows under a violation: the likely cause, the fix, the situation, the faults, and what the guarantee requires. */
import type { JSX } from 'preact';
import { rowsOf, type Explanation, type Row } from '../../harness/contract/explanation.ts';
import { rowLengthMax, visible } from '../data/text.ts';
import { testRowOf, type TestRow } from '../story/testRow.ts';

/** More steps than this are hard to follow in a sentence. */
const inlineStepsMax = 8;
/** A longer list would push the cause and the fix off the screen, so it is folded. */
const openStepsMax = 24;
/** The JSON in a step, which may be cut short. It ends with the step, or before the response, as in `, got {`. */
const bodyPattern = /(\{.*?)(?=, \p{L}+ \{|$)/u;

export function Advice({
  explanation,
}: {
  readonly explanation: Pick<Explanation, 'rows' | 'situation' | 'faults' | 'lostWrite' | 'definition'>;
}): JSX.Element {
  const { definition } = explanation;
  return (
    <dl class="advice">
      {[...rowsOf(explanation), ...(definition ? [definition] : [])].map(({ label, text }) => (
        <AdviceRow key={label} label={label} text={text} />
      ))}
    </dl>
  );
}

export function AdviceRow(row: Row): JSX.Element {
  const { label, text } = row;
  const parts = testRowOf(row);
  const isList = parts !== undefined && (parts.steps.length > inlineStepsMax || text.includes('\n'));
  return (
    <div>
      <dt>{label}</dt>
      <dd>{isList ? <TestSteps {...parts} /> : visible(text, rowLengthMax)}</dd>
    </div>
  );
}

function TestSteps({ test, heading, steps }: TestRow): JSX.Element {
  return (
    <>
      {`${visible(test, rowLengthMax)}.`}
      <details open={steps.length <= openStepsMax}>
        <summary>{`${heading} ${steps.length}`}</summary>
        <ol class={steps.some((step) => bodyPattern.test(step)) ? 'with-bodies' : undefined}>
          {steps.map((step, at) => (
            <li key={at}>{withBodiesAsCode(visible(step, rowLengthMax))}</li>
          ))}
        </ol>
      </details>
    </>
  );
}

function withBodiesAsCode(step: string): readonly (string | JSX.Element)[] {
  return step.split(bodyPattern).map((part, at) => (at % 2 === 0 ? part : <code key={at}>{part}</code>));
}
