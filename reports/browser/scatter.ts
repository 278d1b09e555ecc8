/** Draws every operation on a canvas over the latency plot, whose SVG contains only a sample. */
import { atSeconds, duration } from '../data/format.ts';
import { firstWhere, type Model, type Row } from '../explorer/model.ts';
import { outcomes } from '../explorer/packed.ts';
import { boundsOf, byId, clamp, html } from './dom.ts';
import { language, say } from './words.ts';

/** From plots/latencyScatter.tsx. `units` is the width of the plots' nested SVGs, and `height` is in pixels. */
type Plot = Readonly<Record<'units' | 'height' | 'endNs' | 'lowNs' | 'highNs', number>>;

const dot = 'M-2 0a2 2 0 1 0 4 0a2 2 0 1 0 -4 0';
const shapes = {
  ok: dot,
  mismatch: dot,
  fail: 'M-3 -3l6 6m0 -6l-6 6',
  info: 'M0 -4.5l4.5 8h-9z',
  open: 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0 -8 0',
};
const stampSize = 12;
/** Maximum distance between the pointer and a mark for a hit, in pixels. */
const hitRadius = 9;

export class Scatter {
  readonly plot: Plot;
  fromNs = 0;
  spanNs = 1;
  /** In pixels, as last measured. */
  width = 1;
  private readonly model: Model;
  private readonly frame = byId('scatter');
  private readonly canvas = html('canvas', { 'aria-hidden': 'true' }) as HTMLCanvasElement;
  private readonly tip = html('div', { class: 'tip', hidden: '' });

  constructor(model: Model) {
    this.model = model;
    this.plot = JSON.parse(this.frame.dataset['plot'] ?? '') as Plot;
    this.frame.append(this.canvas, this.tip);
  }

  xOf(timeNs: number): number {
    return ((timeNs - this.fromNs) / this.spanNs) * this.width;
  }

  timeAt(x: number): number {
    return this.fromNs + (x / this.width) * this.spanNs;
  }

  pointOf({ clientX, clientY }: MouseEvent): { x: number; y: number } {
    const { left, top } = boundsOf(this.canvas);
    return { x: clamp(clientX - left, 0, this.width), y: clientY - top };
  }

  draw(): void {
    const { plot, canvas, width } = this;
    canvas.style.height = `${plot.height}px`;
    const pixels = devicePixelRatio;
    [canvas.width, canvas.height] = [width * pixels, plot.height * pixels];
    const context = canvas.getContext('2d');
    const rows = this.rowsBetween(0, width);
    // Rare outcomes are drawn last, on top. To save time, each outcome gets at most one mark per pixel.
    for (const outcome of outcomes) {
      const stamp = stampOf(outcome);
      const taken = new Uint8Array((canvas.width + 1) * (canvas.height + 1));
      for (const row of rows) {
        if (row.outcome !== outcome) continue;
        const mark = this.markOf(row);
        const [x, y] = [Math.floor(mark.x * pixels), Math.floor(mark.y * pixels)];
        const pixel = y * (canvas.width + 1) + x;
        if (taken[pixel] !== 1) context?.drawImage(stamp, x - stamp.width / 2, y - stamp.width / 2);
        taken[pixel] = 1;
      }
    }
    this.tip.hidden = true;
    document.documentElement.dataset['drawn'] = String(rows.length);
  }

  /** The operation whose mark is nearest to the pointer, if any is within reach. */
  rowAt(event: MouseEvent): Row | undefined {
    const { x, y } = this.pointOf(event);
    let nearest: Row | undefined;
    let distanceMin = hitRadius;
    for (const row of this.rowsBetween(x - hitRadius, x + hitRadius)) {
      const mark = this.markOf(row);
      const distance = Math.hypot(mark.x - x, mark.y - y);
      if (distance < distanceMin) [nearest, distanceMin] = [row, distance];
    }
    return nearest;
  }

  showTip(row: Row | undefined): void {
    const { tip, width } = this;
    tip.hidden = row === undefined;
    if (row === undefined) return;
    const { x, y, startNs, latencyNs } = this.markOf(row);
    tip.replaceChildren(
      html('b', {}, `${[...row.keys, row.label].join(' ')}: ${say(row.outcome)}`),
      html('div', {}, `op ${row.id}${row.node && ` · ${row.node}`}`),
      html(
        'div',
        {},
        `${atSeconds(startNs, language)} · ${row.outcome === 'open' ? say('noResponse') : duration(latencyNs, language)}`,
      ),
    );
    tip.style.left = `${x}px`;
    tip.style.top = `${y}px`;
    tip.style.translate = x > width / 2 ? 'calc(-100% - 12px) 8px' : '12px 8px';
  }

  private markOf({ id, end }: Row): { x: number; y: number; startNs: number; latencyNs: number } {
    const { height, lowNs, highNs } = this.plot;
    const startNs = this.model.timesNs[id] ?? 0;
    const latencyNs = (this.model.timesNs[end] ?? 0) - startNs;
    const share = clamp(Math.log(latencyNs / lowNs) / Math.log(highNs / lowNs), 0, 1);
    return { x: this.xOf(startNs), y: height * (1 - share), startNs, latencyNs };
  }

  private rowsBetween(left: number, right: number): readonly Row[] {
    const { rows, timesNs } = this.model;
    const xAt = (at: number): number => this.xOf(timesNs[rows[at]?.id ?? 0] ?? 0);
    return rows.slice(
      firstWhere(rows.length, (at) => xAt(at) >= left),
      firstWhere(rows.length, (at) => xAt(at) > right),
    );
  }
}

/** Pre-renders one mark as a bitmap, since copying a bitmap is faster than drawing a path. */
function stampOf(outcome: Row['outcome']): HTMLCanvasElement {
  const stamp = document.createElement('canvas');
  stamp.width = stamp.height = Math.ceil(stampSize * devicePixelRatio);
  const context = stamp.getContext('2d') as CanvasRenderingContext2D;
  const color = getComputedStyle(document.body).getPropertyValue(
    outcome === 'open' ? '--info' : `--${outcome}`,
  );
  context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, stamp.width / 2, stamp.width / 2);
  context.fillStyle = context.strokeStyle = color;
  context.lineWidth = 1.4;
  context.globalAlpha = shapes[outcome] === dot ? 0.6 : 1;
  if (shapes[outcome] === dot || outcome === 'info') context.fill(new Path2D(shapes[outcome]));
  else context.stroke(new Path2D(shapes[outcome]));
  return stamp;
}
