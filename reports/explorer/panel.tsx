/** The history explorer's controls and empty containers. The script in browser/ fills them. */
import type { JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { arrowLegend } from '../data/arrows.ts';
import type { HistoryView } from '../data/view.ts';
import { useWords } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { scriptWords } from './words.ts';

const english = {
  title: 'History',
  gist: 'every operation, by client',
  malformed: 'The history is malformed, so it cannot be shown',
  empty: 'The history has no operations.',
  needsScript: 'The history explorer needs JavaScript.',
  stage: 'Operations by client',
  cycle: `In a cycle, ${arrowLegend.en}.`,
  pointer: 'Drag to pan, Ctrl + wheel to zoom.',
  shortcuts: [
    ['← →', 'previous or next operation'],
    ['↑ ↓', 'previous or next step'],
    ['v', 'next violation'],
    ['k', 'only this key'],
    ['/', 'find'],
    ['+ − 0', 'zoom'],
    ['Shift ← →', 'pan'],
    ['Home End', 'first or last'],
    ['Esc', 'clear filters'],
  ],
  filters: { key: 'key', process: 'process', outcome: 'outcome', violation: 'violation' },
  find: 'Find text',
  toScale: 'time to scale',
  zoomOut: 'Zoom out',
  zoomIn: 'Zoom in',
  all: 'All',
  next: 'Next violation',
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    title: 'Historial',
    gist: 'cada operación, por cliente',
    malformed: 'El historial está mal formado, así que no se puede mostrar',
    empty: 'El historial no tiene operaciones.',
    needsScript: 'El explorador del historial necesita JavaScript.',
    stage: 'Operaciones por cliente',
    cycle: `En un ciclo, ${arrowLegend.es}.`,
    pointer: 'Arrastra para desplazarte; Ctrl + rueda amplía.',
    shortcuts: [
      ['← →', 'operación anterior o siguiente'],
      ['↑ ↓', 'paso anterior o siguiente'],
      ['v', 'siguiente violación'],
      ['k', 'solo esta clave'],
      ['/', 'buscar'],
      ['+ − 0', 'ampliar'],
      ['Mayús ← →', 'desplazar'],
      ['Inicio Fin', 'primera o última'],
      ['Esc', 'quitar filtros'],
    ],
    filters: { key: 'clave', process: 'cliente', outcome: 'resultado', violation: 'violación' },
    find: 'Buscar texto',
    toScale: 'tiempo a escala',
    zoomOut: 'Reducir',
    zoomIn: 'Ampliar',
    all: 'Todo',
    next: 'Siguiente violación',
  },
};

export function Explorer({
  view,
  hasCycle,
}: {
  readonly view: HistoryView;
  readonly hasCycle: boolean;
}): JSX.Element {
  const words = useWords(texts);
  const ofScript = JSON.stringify(useWords(scriptWords));
  return (
    <Panel id="history" title={words.title} gist={words.gist} isOpen={view.malformed !== null}>
      {view.malformed !== null && (
        <p class="warning">
          {words.malformed}: {view.malformed}
        </p>
      )}
      {view.operations.length === 0 ? (
        <p class="note">{words.empty}</p>
      ) : (
        <>
          <p class="note static-only">{words.needsScript}</p>
          <div id="explorer" data-words={ofScript} hidden>
            <Toolbar isTimed={view.isTimed} />
            <svg id="minimap" aria-hidden="true" />
            <div
              id="stage"
              tabindex={0}
              role="application"
              aria-label={words.stage}
              aria-describedby="shortcuts"
            >
              <svg id="clients" aria-hidden="true" />
            </div>
            {hasCycle && <p class="note">{words.cycle}</p>}
            <p class="note" id="shortcuts">
              {words.pointer}
              {words.shortcuts.map(([keys, action]) => (
                <span key={keys}>
                  {' '}
                  <kbd>{keys}</kbd> {action}
                </span>
              ))}
            </p>
            <div class="columns">
              <div id="steps" />
              <div id="selected" aria-live="polite" />
            </div>
          </div>
        </>
      )}
    </Panel>
  );
}

function Toolbar({ isTimed }: { readonly isTimed: boolean }): JSX.Element {
  const words = useWords(texts);
  return (
    <div class="toolbar">
      {Object.entries(words.filters).map(([name, label]) => (
        <label key={name}>
          {label} <select id={`filter-${name}`} autocomplete="off" />
        </label>
      ))}
      <input
        id="filter-find"
        type="search"
        autocomplete="off"
        placeholder={words.find}
        aria-label={words.find}
      />
      <output id="matching" class="note" />
      <label hidden={!isTimed}>
        <input id="to-scale" type="checkbox" autocomplete="off" /> {words.toScale}
      </label>
      <span>
        <button type="button" data-key="-" aria-label={words.zoomOut}>
          −
        </button>{' '}
        <button type="button" data-key="+" aria-label={words.zoomIn}>
          +
        </button>{' '}
        <button type="button" data-key="0">
          {words.all}
        </button>{' '}
        <button type="button" data-key="v" id="next-violation">
          {words.next}
        </button>
      </span>
    </div>
  );
}
