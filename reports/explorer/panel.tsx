/** The history explorer's controls and empty containers. The script in browser/ fills them. */
import type { JSX } from 'preact';
import { arrowLegend } from '../data/arrows.ts';
import type { HistoryView } from '../data/view.ts';

const shortcuts = [
  ['← →', 'previous or next operation'],
  ['↑ ↓', 'previous or next step'],
  ['v', 'next violation'],
  ['k', 'only this key'],
  ['/', 'find'],
  ['+ − 0', 'zoom'],
  ['Shift ← →', 'pan'],
  ['Home End', 'first or last'],
  ['Esc', 'clear filters'],
];

export function Explorer({
  view,
  hasCycle,
}: {
  readonly view: HistoryView;
  readonly hasCycle: boolean;
}): JSX.Element {
  return (
    <section id="history">
      <h2>History</h2>
      {view.malformed !== null && (
        <p class="warning">The history is malformed, so it cannot be shown: {view.malformed}</p>
      )}
      {view.operations.length === 0 ? (
        <p class="note">The history has no operations.</p>
      ) : (
        <>
          <p class="note static-only">The history explorer needs JavaScript.</p>
          <div id="explorer" hidden>
            <Toolbar isTimed={view.isTimed} />
            <svg id="minimap" aria-hidden="true" />
            <div
              id="stage"
              tabindex={0}
              role="application"
              aria-label="Operations by client"
              aria-describedby="shortcuts"
            >
              <svg id="clients" aria-hidden="true" />
            </div>
            {hasCycle && <p class="note">In a cycle, {arrowLegend}.</p>}
            <p class="note" id="shortcuts">
              Drag to pan, Ctrl + wheel to zoom.
              {shortcuts.map(([keys, action]) => (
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
    </section>
  );
}

function Toolbar({ isTimed }: { readonly isTimed: boolean }): JSX.Element {
  return (
    <div class="toolbar">
      {['key', 'process', 'outcome', 'violation'].map((name) => (
        <label key={name}>
          {name} <select id={`filter-${name}`} />
        </label>
      ))}
      <input id="filter-find" type="search" placeholder="Find text" aria-label="Find" />
      <output id="matching" class="note" />
      <label hidden={!isTimed}>
        <input id="to-scale" type="checkbox" /> time to scale
      </label>
      <span>
        <button type="button" data-key="-" aria-label="Zoom out">
          −
        </button>{' '}
        <button type="button" data-key="+" aria-label="Zoom in">
          +
        </button>{' '}
        <button type="button" data-key="0">
          All
        </button>{' '}
        <button type="button" data-key="v" id="next-violation">
          Next violation
        </button>
      </span>
    </div>
  );
}
