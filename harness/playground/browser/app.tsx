/** Lays out the panels. It is rendered for every frame, so the panels that do not move are memoised. */
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { PageLanguage } from '../../../reports/page/language.ts';
import { violationOf } from '../verdict.ts';
import { Actions } from './actions.tsx';
import { stateOf } from './address.ts';
import { HistoryPanel } from './historyPanel.tsx';
import { operationRows } from './historyRows.ts';
import { LessonPanel } from './lessonPanel.tsx';
import type { PlayerProps } from './player.ts';
import { Legend, Ring } from './ring.tsx';
import { SetupPanel } from './setupPanel.tsx';
import { States } from './states.tsx';
import { TopBar } from './topBar.tsx';
import { Transport } from './transport.tsx';
import { VerdictPanel } from './verdictPanel.tsx';

export function App({ player }: PlayerProps): JSX.Element {
  const { words, seekingUs, playground, language } = player;
  // Preact skips an element that it has already rendered, so the page stands still during a long rewind.
  const panels = useRef<JSX.Element | null>(null);
  if (seekingUs === null || panels.current === null) panels.current = <Panels player={player} />;
  useLayoutEffect(() => {
    document.documentElement.lang = language;
    document.title = words.title;
  }, [language]);
  return (
    <PageLanguage.Provider value={language}>
      {panels.current}
      {seekingUs !== null && (
        <label class="seeking">
          {words.seeking} <progress max={seekingUs} value={playground.nowUs} />
        </label>
      )}
      <footer class="note keys">{words.keys(player.lesson === null)}</footer>
    </PageLanguage.Provider>
  );
}

function Panels({ player }: PlayerProps): JSX.Element {
  const { playground, words, lesson, notice, language } = player;
  const view = playground.viewIn(language);
  const { verdict, run, session, isFull } = playground;
  const { history, failure } = run.simulation;
  const violation = useMemo(
    () => (verdict.valid === false && failure === null ? violationOf(session, verdict.results) : undefined),
    [verdict],
  );
  const operations = useMemo(
    () => operationRows(history, violation, language),
    [language, history, history.length, violation],
  );
  const top = useMemo(() => <TopBar player={player} />, [notice, ...stateOf(player)]);
  const setup = useMemo(() => <SetupPanel player={player} />, [words, lesson, playground, notice]);
  const outcome = useMemo(
    () => (
      <div class="outcome">
        <VerdictPanel player={player} violation={violation} />
        <HistoryPanel player={player} operations={operations} violation={violation} />
      </div>
    ),
    [words, lesson, verdict, operations, session.moves.length, isFull],
  );
  return (
    <main class={lesson ? 'in-lesson' : undefined}>
      {top}
      {lesson ? <LessonPanel player={player} open={lesson} /> : setup}
      <section class="cluster" aria-label={words.cluster} tabIndex={-1}>
        <Ring player={player} view={view} operations={operations} />
        <States player={player} view={view} />
        <Legend player={player} view={view} />
        {(lesson === null || player.message !== null) && <Actions player={player} view={view} />}
      </section>
      {outcome}
      <Transport player={player} />
    </main>
  );
}
