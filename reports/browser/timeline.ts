/** Zooms the plots of the Timeline section together, by dragging or with the keyboard. */
import type { Model } from '../explorer/model.ts';
import { bandLabelFits } from '../plots/bandLabel.ts';
import { allOf, byId, clamp, html, secondTicks, svg } from './dom.ts';
import { Scatter } from './scatter.ts';

/** Minimum drag distance, in pixels. Anything shorter is a click. */
const dragMin = 4;
/** The least distance between the ticks of the time axis. */
const tickPitch = 50;

/** `open` follows a link into the explorer. */
export function startTimeline(model: Model, open: (link: string) => void): void {
  const stack = byId('stack');
  const scatter = new Scatter(model);
  const { plot } = scatter;
  const brush = stack.appendChild(html('div', { class: 'brush', hidden: '' }));
  const show = (fromNs: number, toNs: number): void => {
    scatter.spanNs = clamp(toNs - fromNs, Math.max(1e6, plot.endNs / 1e5), plot.endNs);
    scatter.fromNs = clamp(fromNs, 0, plot.endNs - scatter.spanNs);
    scatter.width = stack.clientWidth || scatter.width;
    stretchPlots(scatter);
    scatter.draw();
  };
  const showAll = (): void => show(0, plot.endNs);

  let origin: number | undefined;
  stack.onpointerdown = (event) => {
    if (event.button !== 0 || event.pointerType === 'touch' || (event.target as Element).closest('a')) return;
    origin = scatter.pointOf(event).x;
    event.preventDefault();
    stack.setPointerCapture(event.pointerId);
  };
  stack.onpointermove = (event) => {
    scatter.showTip(origin === undefined ? scatter.rowAt(event) : undefined);
    if (origin === undefined) return;
    const { x } = scatter.pointOf(event);
    brush.hidden = Math.abs(x - origin) < dragMin;
    brush.style.left = `${Math.min(x, origin)}px`;
    brush.style.width = `${Math.abs(x - origin)}px`;
  };
  stack.onpointerup = stack.onpointercancel = (event) => {
    const [from, to] = [origin, scatter.pointOf(event).x];
    origin = undefined;
    brush.hidden = true;
    if (from === undefined || event.type !== 'pointerup') return;
    const row = scatter.rowAt(event);
    if (Math.abs(to - from) >= dragMin)
      show(scatter.timeAt(Math.min(from, to)), scatter.timeAt(Math.max(from, to)));
    else if (row) open(`#op=${row.id}`);
  };
  stack.onpointerleave = () => scatter.showTip(undefined);
  stack.ondblclick = showAll;
  addEventListener('keydown', ({ key }) => {
    const { fromNs, spanNs } = scatter;
    if (key === 'Escape') showAll();
    if (!stack.parentElement?.contains(document.activeElement)) return;
    if (key === '+') show(fromNs + spanNs / 4, fromNs + (3 * spanNs) / 4);
    if (key === '-') show(fromNs - spanNs / 2, fromNs + (3 * spanNs) / 2);
  });

  byId('zoom-note').hidden = false;
  showAll();
  new ResizeObserver(() => {
    const { fromNs, spanNs, width } = scatter;
    // A folded panel has no width.
    if (stack.clientWidth > 0 && stack.clientWidth !== width) show(fromNs, fromNs + spanNs);
  }).observe(stack);
  matchMedia('(prefers-color-scheme: dark)').onchange = () => scatter.draw();
}

/** Stretches the data by changing its viewBox. Text is repositioned instead, so that it is not distorted. */
function stretchPlots(scatter: Scatter): void {
  const { plot, fromNs, spanNs, width } = scatter;
  const all = (selector: string): SVGSVGElement[] => allOf(`#stack ${selector}`);
  const xOf = (microseconds = ''): number => scatter.xOf(Number(microseconds) * 1e3);
  for (const { viewBox } of all('.zoomed')) {
    viewBox.baseVal.x = (fromNs / plot.endNs) * plot.units;
    viewBox.baseVal.width = (spanNs / plot.endNs) * plot.units;
  }
  for (const label of all('.band-label')) {
    const { from, to, full = '', short = '' } = label.dataset;
    const [left, right] = [Math.max(0, xOf(from)), Math.min(width, xOf(to))];
    label.setAttribute('x', String((left + right) / 2));
    label.textContent = [full, short].find((text) => bandLabelFits(text, right - left)) ?? '';
  }
  for (const mark of all('.violation-mark')) {
    const x = xOf(mark.dataset['at']);
    mark.setAttribute('x', String(x));
    mark.classList.toggle('hidden', x < -1 || x > width + 1);
  }
  const ticks = secondTicks(fromNs, fromNs + spanNs, Math.min(12, width / tickPitch)).map(({ ns, text }) =>
    svg(
      'g',
      { transform: `translate(${scatter.xOf(ns)} 0)` },
      svg('line', { class: 'tick-mark', y2: 6 }),
      svg('text', { class: 'tick', y: 20, 'text-anchor': 'middle' }, text),
    ),
  );
  byId('time-axis .ticks').replaceChildren(...ticks);
}
