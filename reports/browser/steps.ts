/** Steps through the sequence diagram. Each part of the pane names the first and last step for which it is shown. */
import { allOf, byId, clamp } from './dom.ts';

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
  const move = (by: number): void => {
    show(clamp(current < 0 && by < 0 ? Infinity : current + by, 0, rows.length - 1));
    rows[current]?.scrollIntoView({ block: 'center' });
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
