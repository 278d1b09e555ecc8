/**
 * Entry point of a report's script. harness/build/browserBundle.js compiles it, and the renderer inlines it.
 */
import { unpack } from '../explorer/model.ts';
import type { PackedHistory } from '../explorer/packed.ts';
import { carryClassState } from './classLinks.ts';
import { startExplorer } from './controls.ts';
import { startCopyButtons } from './copy.ts';
import { allOf, boundsOf, byId, findId } from './dom.ts';
import { onLink, startFolds, unfoldAll } from './folds.ts';
import { startSteps } from './steps.ts';
import { startTimeline } from './timeline.ts';

/** Scrolls a wide diagram to the culprit operation, and keeps the row labels in view. */
function startDiagram(names: Element): void {
  const frame = names.closest('.scroll') as HTMLElement;
  frame.onscroll = () => {
    if (frame.scrollLeft > 0) names.setAttribute('transform', `translate(${frame.scrollLeft})`);
    else names.removeAttribute('transform');
  };
  const box = boundsOf(frame);
  const [bar, first] = ['.culprit', '.offending'].map((kind) =>
    frame.querySelector(kind)?.getBoundingClientRect(),
  );
  if (bar && bar.right > box.right) frame.scrollLeft = (bar.left + bar.right - box.width) / 2 - box.left;
  // A cycle has no culprit, and is read from its first transaction.
  if (!bar && first && first.right > box.right) frame.scrollLeft = first.left - boundsOf(names).right - 8;
}

async function embeddedHistory(): Promise<PackedHistory> {
  const text = atob(byId('packed').textContent);
  const bytes = new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
  const json = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'));
  return (await new Response(json).json()) as PackedHistory;
}

async function start(): Promise<void> {
  startCopyButtons();
  carryClassState(new URLSearchParams(location.search));
  if (findId('story')) startSteps(byId('story'));
  const model = findId('explorer') && unpack(await embeddedHistory());
  // What is folded cannot be measured.
  const foldAgain = unfoldAll();
  allOf('.lane-names').forEach(startDiagram);
  const open = model && startExplorer(model);
  if (open && findId('scatter')) startTimeline(model, open);
  foldAgain();
  if (new URLSearchParams(location.search).has('to'))
    document.querySelector('#overview details')?.setAttribute('open', '');
  startFolds();
  if (open) onLink(open);
  document.documentElement.classList.add('scripted');
}

void start();
