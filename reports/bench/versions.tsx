/**
 * Shows how many versions behind reads are, over the whole load rather than the probes, and the time to 99.9 % fresh
 * reads.
 */
import type { JSX } from 'preact';
import type { Staleness } from '../../harness/contract/bench.ts';
import { share, milliseconds } from '../data/format.ts';
import type { Language } from '../../harness/contract/language.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { listNames } from './listNames.ts';
import { overlapsWithWallClocks } from './overlap.tsx';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import type { SubjectView } from './view.ts';
import { Panel } from '../page/panel.tsx';
import { guaranteeWords } from './words/guarantee.ts';

export function Versions({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element | null {
  const language = useLanguage();
  const words = useWords(guaranteeWords);
  const all = subjects.flatMap((subject) => {
    const staleness = subject.measured?.staleness;
    return staleness && staleness.versions.length > 0 ? [{ subject, staleness }] : [];
  });
  if (all.length === 0) return null;
  const isBehind = ({ staleness }: (typeof all)[number]): boolean => maxVersionsBehind(staleness) > 0;
  const current = all.filter((one) => !isBehind(one)).map(({ subject }) => subject);
  const tied = all
    .filter(isBehind)
    .map(({ subject }) => subject)
    .filter(overlapsWithWallClocks);
  return (
    <Panel id="versions" title={words.versions}>
      <p class="note">
        {words.aboutVersions} <a href="#verdicts">{words.theGuarantees}</a>.
      </p>
      {all.some(isBehind) && (
        <Table
          head={['', words.upToDate, words.oneBehind, words.twoBehind, words.mostBehind, words.timeToFresh]}
        >
          {all.filter(isBehind).map(({ subject, staleness }) => (
            <tr key={subject.name}>
              <th scope="row">
                <SubjectName subject={subject} />
              </th>
              {[0, 1, 2].map((behind) => (
                <td key={behind}>{share(shareWithin(staleness, behind), language)}</td>
              ))}
              <td>{maxVersionsBehind(staleness)}</td>
              <td>
                {formatTimeToFresh(staleness, language)}{' '}
                {staleness.freshAfterMs.predicted !== null && (
                  <small>{words.predicted(milliseconds(staleness.freshAfterMs.predicted, language))}</small>
                )}
              </td>
            </tr>
          ))}
        </Table>
      )}
      {current.length > 0 && <p class="note">{words.neverStale(listNames(current, language))}</p>}
      {tied.length > 0 && (
        <p class="note">
          <b>{words.staleDespiteOverlap(listNames(tied, language))}</b> {words.aboutTiedTimestamps}
        </p>
      )}
    </Panel>
  );
}

function maxVersionsBehind({ versions }: Staleness): number {
  return versions.find((version) => version.share === 1)?.behind ?? 0;
}

function shareWithin({ versions }: Staleness, behind: number): number {
  return versions.findLast((version) => version.behind <= behind)?.share ?? 0;
}

/** Reads were probed at only a few delays, so the true time lies between two of them. */
function formatTimeToFresh({ fresh, freshAfterMs: { measured } }: Staleness, language: Language): string {
  const words = guaranteeWords[language];
  if (measured !== null)
    return measured === 0 ? words.immediate : words.atMost(milliseconds(measured, language));
  const last = fresh.at(-1);
  return last && last.high < 0.999 ? words.moreThan(milliseconds(last.afterMs, language)) : '–';
}
