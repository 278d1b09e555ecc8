/** The history as a list. Each operation has a bar, drawn by the order of events, that shows which others it overlaps. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { decimal } from '../../../reports/data/format.ts';
import { processWord, visible } from '../../../reports/data/text.ts';
import { useLanguage } from '../../../reports/page/language.ts';
import { en } from '../../../reports/story/en.ts';
import type { Language } from '../../contract/language.ts';
import type { Violation } from '../verdict.ts';
import { classes } from './controls.tsx';
import { moveRows, type MoveRow, type OperationRow } from './historyRows.ts';
import type { PlayerProps } from './player.ts';
import type { Words } from './words.ts';

export function HistoryPanel({
  player,
  operations,
  violation,
}: PlayerProps & {
  readonly operations: readonly OperationRow[];
  readonly violation: Violation | undefined;
}): JSX.Element {
  const { words, playground } = player;
  const rows: readonly (OperationRow | MoveRow)[] = [...moveRows(playground, words), ...operations].sort(
    (a, b) => a.atUs - b.atUs,
  );
  const times = operations
    .flatMap(({ atUs, endUs }) => [atUs, endUs])
    .filter(Number.isFinite)
    .sort((a, b) => a - b);
  const percentOf = (timeUs: number): number =>
    timeUs === Infinity ? 100 : (100 * times.indexOf(timeUs)) / Math.max(6, times.length);
  // Some explanations name operations by these numbers.
  const hasNumbers = /\b(process|ops?) \d/.test(violation?.explain(en)?.what ?? '');
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const { current } = list;
    const last = current?.querySelector<HTMLElement>('.culprit');
    current?.scrollTo(
      0,
      last ? last.offsetTop + last.offsetHeight - current.clientHeight : current.scrollHeight,
    );
  });
  return (
    <section class="history">
      <h2>{words.history}</h2>
      {rows.length === 0 && player.lesson === null && <p class="note">{words.emptyHistory}</p>}
      <ol class="events" ref={list} tabIndex={0} aria-label={words.history}>
        {rows.map((row) =>
          'index' in row ? (
            <OperationItem
              key={row.index}
              row={row}
              words={words}
              percentOf={percentOf}
              hasNumbers={hasNumbers}
            />
          ) : (
            <li key={`${row.atUs} ${row.text}`} class="fault">
              <time>{seconds(row.atUs, player.language)}</time>
              <span>{row.text}</span>
            </li>
          ),
        )}
      </ol>
    </section>
  );
}

interface ItemProps {
  readonly row: OperationRow;
  readonly words: Words;
  readonly hasNumbers: boolean;
  readonly percentOf: (timeUs: number) => number;
}

function OperationItem({ row, words, percentOf, hasNumbers }: ItemProps): JSX.Element {
  const language = useLanguage();
  const { atUs, endUs, node, process, text, outcome, error = '', isOffending, isCulprit, omitted } = row;
  // An operation with an unknown outcome may take effect at any later time.
  const [from, to] = [percentOf(atUs), percentOf(outcome === 'info' ? Infinity : endUs)];
  return (
    <>
      {omitted > 0 && (
        <li class="gap">
          <span>… {words.omitted(omitted)}</span>
        </li>
      )}
      <li
        class={classes('bar', outcome, isOffending && 'offending', isCulprit && 'culprit')}
        title={`${processWord[language]} ${process}`}
      >
        <time>{seconds(atUs, language)}</time>
        <b>{node}</b>
        <span>{text}</span>
        <svg aria-hidden="true">
          <rect class="bar-body" x={`${from}%`} width={`${to - from}%`} height="100%" rx="2" />
        </svg>
        {hasNumbers && isOffending && <small>{`${processWord[language]} ${process}, op ${row.index}`}</small>}
        {(outcome === 'fail' || outcome === 'info') && (
          <small>{`${words.outcomes[outcome]}: ${visible(error, 80)}`}</small>
        )}
      </li>
    </>
  );
}

export function seconds(timeUs: number, language: Language): string {
  return decimal((timeUs / 1e6).toFixed(3), language);
}
