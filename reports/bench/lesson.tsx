/** Explains each of the two default quorum grids, with the measurements that show its trade-off. */
import type { JSX } from 'preact';
import type { Language } from '../../harness/contract/language.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { worstNodeDown, measuredMeanMs } from '../../harness/decision/findings.ts';
import { milliseconds } from '../data/format.ts';
import { subjectAt, type Plane } from './planes.ts';
import type { SubjectView } from './view.ts';
import { gridWords } from './words/grid.ts';

/** Renders nothing for any other plane. */
export function Lesson({
  plane,
  planes,
}: {
  readonly plane: Plane;
  readonly planes: readonly Plane[];
}): JSX.Element | null {
  const words = useWords(gridWords);
  const protocol = plane.subjects[0]?.protocol;
  const [oneRound] = planes;
  // The grids of further sizes need no second explanation.
  const isFirst = planes.find(({ subjects }) => subjects[0]?.protocol === protocol) === plane;
  if (!protocol || !oneRound || !isFirst) return null;
  return (
    <div class="lesson">
      <h3>{protocol === 'one-round' ? words.oneRound : words.twoRounds}</h3>
      {protocol === 'one-round' ? (
        <OneRound plane={plane} />
      ) : (
        <TwoRounds plane={plane} oneRound={oneRound} />
      )}
    </div>
  );
}

function OneRound({ plane }: { readonly plane: Plane }): JSX.Element {
  const language = useLanguage();
  const words = useWords(gridWords);
  const { n } = plane;
  const majority = Math.floor(n / 2) + 1;
  const [readOne, balanced] = [subjectAt(plane, 1, n), subjectAt(plane, majority, majority)];
  return (
    <p>
      {words.aboutOneRound}{' '}
      {readOne?.load && balanced?.load && majority < n && (
        <>
          <b>{words.readOneBuys(n)}</b>{' '}
          {words.fasterReads(mean(readOne, 'read', language), mean(balanced, 'read', language))}{' '}
          <b>{words.cost}</b>{' '}
          {words.slowerWrites(mean(readOne, 'write', language), mean(balanced, 'write', language))}
          {unavailableKinds(readOne).includes('writes') && words.andFail}.
        </>
      )}
    </p>
  );
}

function TwoRounds({ plane, oneRound }: { readonly plane: Plane; readonly oneRound: Plane }): JSX.Element {
  const language = useLanguage();
  const words = useWords(gridWords);
  const { n } = plane;
  const majority = Math.floor(n / 2) + 1;
  const [before, after] = [subjectAt(oneRound, majority, majority), subjectAt(plane, majority, majority)];
  const [readOneBefore, readOne] = [subjectAt(oneRound, 1, n), subjectAt(plane, 1, n)];
  return (
    <>
      <p>
        <b>{words.overlapIsNotEnough}</b> {words.aboutTwoRounds}
      </p>
      {before?.load && after?.load && readOneBefore?.load && readOne?.load && (
        <p>
          <b>{words.costOfAbd}</b>{' '}
          {words.slowerWithAbd(
            mean(after, 'write', language),
            mean(before, 'write', language),
            n,
            mean(readOne, 'read', language),
            mean(readOneBefore, 'read', language),
          )}
          {unavailableKinds(readOne).includes('reads') && words.andFail}.
        </p>
      )}
    </>
  );
}

function mean({ measured }: SubjectView, kind: 'read' | 'write', language: Language): string {
  return milliseconds(measured && measuredMeanMs(kind, measured), language).replace(' ', '\u00a0');
}

function unavailableKinds({ measured }: SubjectView): readonly string[] {
  const down = measured && worstNodeDown(measured);
  return down ? down.steady.stopped : [];
}
