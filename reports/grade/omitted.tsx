/** The section of a student's report that lists the omitted items and tests, with reasons. */
import type { JSX } from 'preact';
import { textIn, type Omission } from '../../harness/contract/grading.ts';
import { visible } from '../data/text.ts';
import { Panel } from '../page/panel.tsx';
import type { GradeWords } from './words.ts';

interface Props {
  readonly omitted: readonly Omission[];
  readonly words: GradeWords;
  readonly language: string;
}

export function Omitted({ omitted, words, language }: Props): JSX.Element | null {
  if (omitted.length === 0) return null;
  const items = omitted.filter(({ points }) => points !== undefined);
  const others = omitted.filter(({ points }) => points === undefined);
  return (
    <Panel id="omitted" title={words.omitted} isOpen={items.length > 0}>
      <Reasons omitted={items} words={words} language={language} />
      {others.length > 0 && (
        <details>
          <summary>{words.otherTests}</summary>
          <Reasons omitted={others} words={words} language={language} />
        </details>
      )}
    </Panel>
  );
}

function Reasons({ omitted, words, language }: Props): JSX.Element {
  return (
    <ul class="earned">
      {omitted.map(({ id, title, points, tests }) => (
        <li key={id}>
          {visible(textIn(title, language))} {points !== undefined && <small>{words.leftOut(points)}</small>}
          <ul class="note">
            {[...new Set(tests.map(({ why }) => textIn(why, language)))].map((reason) => (
              <li key={reason}>
                <code>
                  {visible(
                    tests
                      .filter(({ why }) => textIn(why, language) === reason)
                      .map(({ name }) => name)
                      .join(', '),
                    300,
                  )}
                </code>
                : {visible(reason, 300)}
              </li>
            ))}
          </ul>
        </li>
      ))}
    </ul>
  );
}
