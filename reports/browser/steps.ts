/** Steps through the sequence diagram. Each part of the pane names the first and last step for which it is shown. */
import { allOf, boundsOf, byId, clamp } from './dom.ts';

/** The navigation and the names of the lanes cover this many pixels at the top of the window. */
const headsHeight = 70;

export function startSteps(story: HTMLElement): void {
  const rows = allOf('#story .message');
  const parts = allOf('#story [data-from]');
  let current = -1;

  const show = (step: number): void => {
    current = step;
    for (const [at, row] of rows.entries()) row.classList.toggle('current', at === step);
    for (const part of parts)
      part.hidden = step < Number(part.dataset['from']) || step > Number(part.dataset['to']);
  };
  /** The buttons stay under the pointer, unless the step would then be out of view. */
  const move = (by: number): void => {
    const pane = byId('story-steps');
    const before = boundsOf(pane).bottom;
    const drift = (): number => boundsOf(pane).bottom - before;
    show(clamp(current < 0 && by < 0 ? Infinity : current + by, 0, rows.length - 1));
    scrollBy(0, drift());
    const { top, bottom } = boundsOf(rows[current]!);
    if (top > headsHeight && bottom < Math.min(innerHeight, boundsOf(pane).top)) return;
    rows[current]!.scrollIntoView({ block: 'center' });
    if (before <= innerHeight + 1) scrollBy(0, Math.min(0, drift()));
  };

  for (const [at, row] of rows.entries()) row.onclick = () => show(at);
  byId('step-back').onclick = () => move(-1);
  byId('step-on').onclick = () => move(1);
  addEventListener('keydown', (event) => {
    const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    // Other panels use the same keys when they have focus.
    const isOurs = event.target === document.body || story.contains(event.target as Node);
    if (by === undefined || !isOurs || !story.querySelector('details')?.open || event.altKey || event.metaKey)
      return;
    event.preventDefault();
    move(by);
  });
  byId('story-steps').hidden = false;
  show(-1);
}
