/** Zooms the plots of the Timeline section together. The address holds the span, in seconds: `?from=1.5&to=4`. */
import type { Model } from '../explorer/model.ts';
import { bandLabelFits } from '../plots/bandLabel.ts';
import { Address } from './address.ts';
import { allOf, byId, clamp, html, secondTicks, svg } from './dom.ts';
import { reveal } from './folds.ts';
import { Scatter } from './scatter.ts';

/** Minimum drag distance, in pixels. Anything shorter is a click. */
const dragMin = 4;
/** The least distance between the ticks of the time axis. */
const tickPitch = 50;

/** Where each key moves the edges of the view, which are at 0 and 1. */
const edgesByKey: Readonly<Record<string, readonly [left: number, right: number]>> = {
  '+': [0.25, 0.75],
  '-': [-0.5, 1.5],
  ArrowLeft: [-0.5, 0.5],
  ArrowRight: [0.5, 1.5],
  Escape: [0, Infinity],
};

function spanIn(fields: URLSearchParams): readonly [fromNs: number, toNs: number] {
  return [1e9 * (Number(fields.get('from')) || 0), 1e9 * (Number(fields.get('to')) || Infinity)];
}

/** `open` follows a link into the explorer. */
export function startTimeline(model: Model, open: (link: string) => void): void {
  const stack = byId('stack');
  const scatter = new Scatter(model);
  const { plot } = scatter;
  const draw = (): void => {
    scatter.width = stack.clientWidth || scatter.width;
    stretchPlots(scatter);
    scatter.draw();
  };
  /** The nearest span that the run has. */
  const within = (fromNs: number, toNs: number): readonly [fromNs: number, spanNs: number] => {
    const spanNs = clamp(toNs - fromNs, Math.max(1e6, plot.endNs / 1e5), plot.endNs);
    return [clamp(fromNs, 0, plot.endNs - spanNs), spanNs];
  };
  const address = new Address((fields) => {
    [scatter.fromNs, scatter.spanNs] = within(...spanIn(fields));
    draw();
  });
  const show = (leftNs: number, rightNs: number, isStep: boolean): void => {
    const [fromNs, spanNs] = within(leftNs, rightNs);
    const text = (ns: number): string => (spanNs === plot.endNs ? '' : String(Math.round(ns / 1e3) / 1e6));
    address.change({ from: text(fromNs), to: text(fromNs + spanNs) }, isStep);
  };
  const press = (key: string): boolean => {
    const [left, right] = edgesByKey[key] ?? [];
    if (left === undefined || right === undefined) return false;
    show(scatter.fromNs + left * scatter.spanNs, scatter.fromNs + right * scatter.spanNs, false);
    return true;
  };

  listenToPointer(scatter, show, open);
  stack.ondblclick = () => press('Escape');
  addEventListener('keydown', (event) => {
    const { key, ctrlKey, metaKey, altKey } = event;
    if (key === 'Escape') press(key);
    else if (ctrlKey || metaKey || altKey || !byId('overview').contains(document.activeElement)) return;
    else if (press(key)) event.preventDefault();
  });
  for (const button of allOf<HTMLButtonElement>('#zoom-note button'))
    button.onclick = () => press(button.value);
  for (const link of allOf<Element>('a[href^="?from="]'))
    link.addEventListener('click', (event) => {
      event.preventDefault();
      const { searchParams, hash } = new URL(link.getAttribute('href')!, location.href);
      show(...spanIn(searchParams), true);
      history.replaceState(null, '', hash);
      reveal(byId('overview'));
    });

  byId('zoom-note').hidden = false;
  address.follow();
  new ResizeObserver(() => {
    // A folded panel has no width.
    if (stack.clientWidth > 0 && stack.clientWidth !== scatter.width) draw();
  }).observe(stack);
  matchMedia('(prefers-color-scheme: dark)').onchange = () => scatter.draw();
}

/** A drag zooms, and a click opens the operation under it. */
function listenToPointer(
  scatter: Scatter,
  show: (fromNs: number, toNs: number, isStep: boolean) => void,
  open: (link: string) => void,
): void {
  const stack = byId('stack');
  const brush = stack.appendChild(html('div', { class: 'brush', hidden: '' }));
  let origin: number | undefined;
  stack.onpointerdown = (event) => {
    if (event.button !== 0 || (event.target as Element).closest('a')) return;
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
      show(scatter.timeAt(Math.min(from, to)), scatter.timeAt(Math.max(from, to)), true);
    else if (row) {
      history.pushState(null, '', `#op=${row.id}`);
      open(location.hash);
    }
  };
  stack.onpointerleave = () => scatter.showTip(undefined);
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
