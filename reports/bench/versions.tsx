/**
 * Shows how many versions behind reads are, over the whole load rather than the probes, and the time to 99.9 % fresh
 * reads.
 */
import type { JSX } from 'preact';
import type { Staleness } from '../../harness/contract/bench.ts';
import { share, milliseconds } from '../data/format.ts';
import { listNames } from './listNames.ts';
import { overlapsWithWallClocks } from './overlap.tsx';
import { SubjectName } from './subjectName.tsx';
import { Table } from './table.tsx';
import type { SubjectView } from './view.ts';
import { Panel } from '../page/panel.tsx';

export function Versions({ subjects }: { readonly subjects: readonly SubjectView[] }): JSX.Element | null {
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
    <Panel id="versions" title="How stale are reads without faults?">
      <p class="note">
        For every read under load, the number of newer versions that had already been acknowledged when the
        read started. Writes still in flight do not count. Few reads follow a write to their key closely, so
        more are up to date than are “fresh” right after a write. All nodes are up and their clocks agree; for
        runs with faults, see <a href="#verdicts">the guarantees</a>.
      </p>
      {all.some(isBehind) && (
        <Table
          head={[
            '',
            'up to date',
            '≤ 1 version behind',
            '≤ 2 versions behind',
            'most versions behind',
            'time to 99.9 % fresh',
          ]}
        >
          {all.filter(isBehind).map(({ subject, staleness }) => (
            <tr key={subject.name}>
              <th scope="row">
                <SubjectName subject={subject} />
              </th>
              {[0, 1, 2].map((behind) => (
                <td key={behind}>{share(shareWithin(staleness, behind))}</td>
              ))}
              <td>{maxVersionsBehind(staleness)}</td>
              <td>
                {formatTimeToFresh(staleness)}{' '}
                {staleness.freshAfterMs.predicted !== null && (
                  <small>predicted {milliseconds(staleness.freshAfterMs.predicted)}</small>
                )}
              </td>
            </tr>
          ))}
        </Table>
      )}
      {current.length > 0 && <p class="note">No stale read in this load: {listNames(current)}.</p>}
      {tied.length > 0 && (
        <p class="note">
          <b>Stale although r + w &gt; n: {listNames(tied)}.</b> Wall-clock timestamps count whole
          milliseconds. If two nodes write a key within the same millisecond, the earlier write can win, and
          the later one is lost although it was acknowledged. The probes behind “fresh” write each key only
          once, so they do not see this.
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
function formatTimeToFresh({ fresh, freshAfterMs: { measured } }: Staleness): string {
  if (measured !== null) return measured === 0 ? 'immediate' : `at most ${milliseconds(measured)}`;
  const last = fresh.at(-1);
  return last && last.high < 0.999 ? `more than ${milliseconds(last.afterMs)}` : '–';
}
