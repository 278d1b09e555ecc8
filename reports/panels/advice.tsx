/** The parts of a failure's account, on a run's page and in a student's report. */
import type { JSX } from 'preact';
import { partsOf, type Explanation, type Part, type Row } from '../../harness/contract/explanation.ts';
import { asSentence } from '../data/format.ts';
import { rowLengthMax, visible } from '../data/text.ts';
import { testRowOf, type TestRow } from '../story/testRow.ts';

/** More steps would push the rest of the account off the screen, so they become a folded list. */
const openStepsMax = 8;
const lineLengthMax = 1000;
/** The JSON in a step, which may be cut short. It ends with the step, or before the response, as in `, got {` or `; reply: `. */
const bodyPattern = /(\{.*?)(?=, \p{L}+ \{|; \p{L}+: |$)/u;

/** The definition of a guarantee has no kind. */
type Shown = Row & Partial<Pick<Part, 'kind'>>;

/** Each line ends with the program's own words, after its first colon and space. */
export function Errors({ text }: Row): JSX.Element {
  const lines = text.split('\n').filter((line) => line !== '');
  return (
    <div class="program-errors">
      {lines.map((line) => {
        const [sentence = '', ...quoted] = visible(line, lineLengthMax).split(': ');
        return (
          <p key={line}>
            {asSentence(sentence)}
            {quoted.length > 0 && [': ', <code key="quoted">{quoted.join(': ')}</code>]}
          </p>
        );
      })}
    </div>
  );
}

/** What happened. The further lines are the details of a stall or a crash. */
export function Description({
  text,
  class: name,
}: {
  readonly text: string;
  readonly class: string;
}): JSX.Element {
  const [first = '', ...details] = text.split('\n');
  return (
    <>
      <p class={name}>{visible(first, lineLengthMax)}</p>
      {details.length > 0 && (
        <pre class="listing">{details.map((line) => visible(line, lineLengthMax)).join('\n')}</pre>
      )}
    </>
  );
}

/** The parts that follow the description, and then what the guarantee requires. */
export function adviceIn(explanation: Explanation): readonly Shown[] {
  const { definition } = explanation;
  const rows = partsOf(explanation).filter(({ kind }) => kind !== 'errors' && kind !== 'what');
  return definition === undefined ? rows : [...rows, definition];
}

export function Advice({ parts }: { readonly parts: readonly Shown[] }): JSX.Element | null {
  if (parts.length === 0) return null;
  return (
    <dl class="advice">
      {parts.map((part, at) => (
        <div key={at}>
          <dt>{part.label}</dt>
          <dd>
            <RowText {...part} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function RowText(row: Shown): JSX.Element {
  const { kind, text } = row;
  const test = testRowOf(row);
  if (test !== undefined && (test.steps.length > openStepsMax || text.includes('\n')))
    return <TestSteps {...test} />;
  const [first = '', ...items] = text.split('\n');
  if (kind === 'source') return <Calls {...row} />;
  const marked = (line: string): readonly (string | JSX.Element)[] =>
    kind === 'messages' ? withBodiesAsCode(line) : [line];
  return (
    <>
      {marked(visible(first, rowLengthMax))}
      {items.length > 0 && (
        <ul>
          {items.map((item, at) => (
            <li key={at}>{marked(visible(item, lineLengthMax))}</li>
          ))}
        </ul>
      )}
    </>
  );
}

function TestSteps({ test, heading, steps }: TestRow): JSX.Element {
  return (
    <>
      {`${visible(test, rowLengthMax)}.`}
      <details open={steps.length <= openStepsMax}>
        <summary>{heading}</summary>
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

/** The indented lines are calls, and the others say when those ran. */
function Calls({ text }: Row): JSX.Element {
  const lines = text.split('\n').filter((line) => line !== '');
  return (
    <div class="calls">
      {lines.map((line, at) => {
        const Line = line.startsWith(' ') ? 'code' : 'div';
        return <Line key={at}>{visible(line, lineLengthMax)}</Line>;
      })}
    </div>
  );
}
