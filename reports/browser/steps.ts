/** Steps through the space–time diagram of a simulated failure. The nth arrow corresponds to the nth pane. */
import { byId, clamp } from './dom.ts';

export function startSteps(story: HTMLElement): void {
  const arrows = [...story.querySelectorAll<SVGElement>('.message')];
  const panes = [...byId('story-steps').children] as HTMLElement[];
  let current = -1;

  const show = (step: number): void => {
    current = clamp(step, 0, arrows.length - 1);
    for (const [at, arrow] of arrows.entries()) {
      arrow.classList.toggle('current', at === current);
      arrow.classList.toggle('later', at > current);
      (panes[at] as HTMLElement).hidden = at !== current;
    }
  };

  for (const [at, arrow] of arrows.entries()) arrow.onclick = () => show(at);
  document.addEventListener('keydown', (event) => {
    const step = { ArrowRight: current + 1, ArrowLeft: current < 0 ? Infinity : current - 1 }[event.key];
    // Other panels use the same keys when they have focus.
    const isOurs = event.target === document.body || story.contains(event.target as Node);
    if (step === undefined || !isOurs || event.altKey || event.metaKey) return;
    event.preventDefault();
    show(step);
    arrows[current]?.scrollIntoView({ block: 'center', inline: 'nearest' });
  });
}
