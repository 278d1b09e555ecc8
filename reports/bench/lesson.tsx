/** Explains each of the two default quorum grids, with the measurements that show its trade-off. */
import type { JSX } from 'preact';
import { stoppedBy, worstNodeDown } from './findings.ts';
import { milliseconds } from '../data/format.ts';
import { subjectAt, type Plane } from './planes.ts';
import type { SubjectView } from './view.ts';

export const protocolTitles = {
  'one-round': 'One round, as in Dynamo and Cassandra',
  ABD: 'Two rounds (ABD): the price of linearizability',
} as const;

/** Renders nothing for any other plane. */
export function Lesson({
  plane,
  planes,
}: {
  readonly plane: Plane;
  readonly planes: readonly Plane[];
}): JSX.Element | null {
  const protocol = plane.subjects[0]?.protocol;
  const [oneRound] = planes;
  if (!protocol || !oneRound) return null;
  return (
    <div class="lesson">
      <h3>{protocolTitles[protocol]}</h3>
      {protocol === 'one-round' ? (
        <OneRound plane={plane} />
      ) : (
        <TwoRounds plane={plane} oneRound={oneRound} />
      )}
    </div>
  );
}

function OneRound({ plane }: { readonly plane: Plane }): JSX.Element {
  const { n } = plane;
  const majority = Math.floor(n / 2) + 1;
  const [readOne, balanced] = [subjectAt(plane, 1, n), subjectAt(plane, majority, majority)];
  return (
    <p>
      A read waits for r replicas and a write for w, so a quorum that is small on one side must be large on
      the other to keep reads fresh.{' '}
      {readOne?.load && balanced?.load && majority < n && (
        <>
          <b>r=1 w={n} buys</b> fresh reads in {mean(readOne, 'read')}, against {mean(balanced, 'read')} with
          majorities. <b>The cost:</b> writes take {mean(readOne, 'write')} instead of{' '}
          {mean(balanced, 'write')}
          {unavailableKinds(readOne).includes('writes') && ', and fail when one node is down'}.
        </>
      )}
    </p>
  );
}

function TwoRounds({ plane, oneRound }: { readonly plane: Plane; readonly oneRound: Plane }): JSX.Element {
  const { n } = plane;
  const majority = Math.floor(n / 2) + 1;
  const [before, after] = [subjectAt(oneRound, majority, majority), subjectAt(plane, majority, majority)];
  const [readOneBefore, readOne] = [subjectAt(oneRound, 1, n), subjectAt(plane, 1, n)];
  return (
    <>
      <p>
        <b>r + w &gt; n alone is not linearizable.</b> While a write is in flight, one read can see it and a
        later read miss it; and with clock skew, or within one millisecond, a later write can get an earlier
        timestamp and be lost. ABD therefore queries r replicas before each write, and returns a read only
        when w replicas have its value.
      </p>
      {before?.load && after?.load && readOneBefore?.load && readOne?.load && (
        <p>
          <b>The cost of ABD:</b> with majorities, writes take {mean(after, 'write')} instead of{' '}
          {mean(before, 'write')}. Every operation needs max(r, w) replicas, so with r=1 w={n}, reads take{' '}
          {mean(readOne, 'read')} instead of {mean(readOneBefore, 'read')}
          {unavailableKinds(readOne).includes('reads') && ', and fail when one node is down'}.
        </p>
      )}
    </>
  );
}

function mean({ load }: SubjectView, kind: 'read' | 'write'): string {
  return milliseconds(load?.[kind].response.meanMs).replace(' ', '\u00a0');
}

function unavailableKinds({ measured }: SubjectView): readonly string[] {
  const down = measured && worstNodeDown(measured);
  return down ? stoppedBy(down) : [];
}
