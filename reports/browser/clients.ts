/** Draws the explorer's viewport: faults, the state of the selected key, and a lane of operations for each client. */
import { atSeconds } from '../data/format.ts';
import { matches } from '../explorer/filter.ts';
import { firstWhere, isBlamed, type Order, type Row } from '../explorer/model.ts';
import { outcomes } from '../explorer/packed.ts';
import { characterWidth, type Scene } from '../explorer/scene.ts';
import { clamp, rect, secondTicks, svg } from './dom.ts';

/** The width of the row labels. */
export const margin = 92;
const axisHeight = 22;
const rowHeight = 24;
const laneHeight = 34;
const barHeight = 21;
/**
 * Above this many visible operations, bars are merged into one path, so that drawing takes the same time at any zoom.
 */
const barsMax = 400;
/** Above this many lanes, only lanes with a visible operation are drawn. */
const lanesMax = 200;

export class Clients {
  readonly height: number;
  private readonly scene: Scene;
  private readonly visible: readonly Row[];
  private readonly faultNames: readonly string[];
  /** The y coordinate of each drawn lane. */
  private readonly tops: ReadonlyMap<number, number>;
  private readonly stateTop: number;

  constructor(scene: Scene) {
    this.scene = scene;
    const inView = scene.rows.filter((row) => this.right(row) >= 0 && this.left(row) <= scene.width);
    const lanesOf = (rows: readonly Row[]): number[] => [...new Set(rows.map((row) => this.lane(row)))];
    const all = lanesOf(scene.rows);
    const lanes = (all.length > lanesMax ? lanesOf(inView).slice(0, lanesMax) : all).sort((a, b) => a - b);
    this.faultNames = [...new Set(scene.model.faults.map(({ name }) => name))];
    this.stateTop = axisHeight + this.faultNames.length * rowHeight;
    const top = this.stateTop + (scene.selected?.order ? rowHeight + 2 : 0);
    this.tops = new Map(lanes.map((lane, at) => [lane, top + at * laneHeight]));
    this.visible = inView.filter((row) => this.tops.has(this.lane(row)));
    this.height = top + lanes.length * laneHeight;
  }

  elements(): SVGElement[] {
    const { selected, width } = this.scene;
    const isDense = this.visible.length > barsMax;
    const bars = isDense ? this.visible.filter(isBlamed).slice(0, barsMax) : this.visible;
    const order = selected?.order && this.linearization(selected.order);
    const plot = svg(
      'g',
      { transform: `translate(${margin})` },
      ...[...this.tops.values()]
        .filter((_, at) => at % 2 === 0)
        .map((top) => rect(0, top, width, laneHeight, { class: 'stripe' })),
      ...this.axis(),
      ...this.faults(),
      ...(order?.below ?? []),
      ...(isDense ? outcomes.map((outcome) => this.merged(outcome)) : []),
      ...bars.map((row) => this.bar(row)),
      ...(selected && this.visible.includes(selected) ? this.selection(selected) : []),
      ...(order?.above ?? []),
    );
    return [plot, rect(0, 0, margin, this.height, { class: 'margin' }), ...this.rowLabels()];
  }

  /** The operation at a viewport pixel, or within a few pixels of it. */
  rowAt(x: number, y: number): Row | undefined {
    const inLane = this.visible.filter((row) => Math.abs(this.top(row) + barHeight / 2 - y) < laneHeight / 2);
    const near = (tolerance: number): Row | undefined =>
      inLane.find((row) => this.left(row) - tolerance <= x && x <= this.right(row) + tolerance);
    return near(0) ?? near(6);
  }

  private left({ id }: Row): number {
    return this.scene.xOf(this.scene.positionOf(id));
  }

  private right({ end }: Row): number {
    return this.scene.xOf(this.scene.positionOf(end));
  }

  private lane({ process }: Row): number {
    return this.scene.laneOf.get(process) ?? 0;
  }

  private top(row: Row): number {
    return (this.tops.get(this.lane(row)) ?? 0) + (laneHeight - barHeight) / 2;
  }

  /** Browsers render huge coordinates incorrectly, so clip everything to just outside the viewport. */
  private clipped(x: number): number {
    return clamp(x, -8, this.scene.width + 8);
  }

  /** A box with its text truncated to fit, and the full text as a tooltip. */
  private box(
    kind: string,
    left: number,
    right: number,
    y: number,
    text: string,
    color?: string,
  ): SVGElement {
    const [from, to] = [this.clipped(left), this.clipped(right)];
    const x = Math.max(from, 0) + 6;
    const lengthMax = Math.floor((to - x - 3) / characterWidth);
    const shown = text.length <= lengthMax ? text : lengthMax < 3 ? '' : `${text.slice(0, lengthMax - 1)}…`;
    return svg(
      'g',
      { class: kind },
      rect(from, y, to - from, barHeight, { rx: 3, ...(color && { fill: color, stroke: color }) }),
      svg('text', { x, y: y + 15 }, shown),
      svg('title', {}, text),
    );
  }

  private bar(row: Row): SVGElement {
    const { selected } = this.scene;
    const isProof = (selected?.violation ?? row.violation)?.rows.includes(row) === true;
    const role = isBlamed(row) ? 'blamed' : isProof ? 'proof' : row.order === selected?.order ? '' : 'other';
    return this.box(
      `op ${row.outcome} ${role}`,
      this.left(row),
      this.right(row),
      this.top(row),
      this.scene.labelOf(row),
    );
  }

  /** Highlights the selected operation. The column behind it shows which operations were concurrent with it. */
  private selection(row: Row): SVGElement[] {
    const [left, right] = [this.clipped(this.left(row)), this.clipped(this.right(row))];
    return [
      rect(left, axisHeight, right - left, this.height, { class: 'interval', 'pointer-events': 'none' }),
      rect(left - 3, this.top(row) - 3, right - left + 6, barHeight + 6, { class: 'ring', rx: 5 }),
    ];
  }

  private merged(outcome: Row['outcome']): SVGElement {
    const runs: { from: number; to: number; y: number }[] = [];
    const latest = new Map<number, (typeof runs)[number]>();
    for (const row of this.visible) {
      if (row.outcome !== outcome) continue;
      const [from, y] = [Math.floor(this.clipped(this.left(row))), this.top(row)];
      const to = Math.max(from + 1, Math.round(this.clipped(this.right(row))));
      const run = latest.get(y);
      if (run && from <= run.to) run.to = Math.max(run.to, to);
      else latest.set(y, runs[runs.push({ from, to, y }) - 1] as (typeof runs)[number]);
    }
    const d = runs.map(({ from, to, y }) => `M${from} ${y}H${to}v${barHeight}H${from}z`).join('');
    return svg('path', { class: `dense ${outcome}`, d });
  }

  /** Draws the states in a separate row, and the order as a line through each operation's linearization point. */
  private linearization(order: Order): { below: SVGElement[]; above: SVGElement[] } {
    const { scene } = this;
    const { steps, blocked, valid } = order;
    const points = scene.pointsOf(order);
    const xAt = (step: number): number => scene.xOf(points[step] ?? 0);
    const first = firstWhere(steps.length, (step) => xAt(step) >= 0);
    const last = firstWhere(steps.length, (step) => xAt(step) > scene.width);
    const note = (text: string, x: number): SVGElement =>
      svg('text', { class: 'tick', x: Math.max(0, this.clipped(x)) + 6, y: this.stateTop + 15 }, text);
    if (last - first > barsMax) return { below: [note('zoom in to see states', 0)], above: [] };

    const below: SVGElement[] = [];
    let [from, state] = [-8, steps[first - 1]?.state ?? order.initial];
    for (const [at, step] of steps.slice(first, last).entries()) {
      if (step.state === state) continue;
      below.push(this.box('state', from, xAt(first + at), this.stateTop, state));
      [from, state] = [xAt(first + at), step.state];
    }
    const end = valid === true ? Infinity : blocked ? this.right(blocked.row) : xAt(steps.length - 1);
    if (end > from) below.push(this.box('state', from, end, this.stateTop, state));
    if (valid !== true)
      below.push(note(blocked ? 'no linearization from here' : 'the search stopped here', end));

    const around = Math.max(0, first - 1);
    const marks = steps
      .slice(around, last + 1)
      .map(({ row }, at) => ({ row, x: clamp(xAt(around + at), -1e4, 1e4), y: this.top(row) }))
      .filter(({ row }) => matches(row, scene.filter) && this.tops.has(this.lane(row)));
    const path = (kind: string, d: string): SVGElement => svg('path', { class: kind, d });
    const late = marks.filter(({ row, x }) => x > this.right(row));
    below.push(
      path('order', marks.map(({ x, y }, at) => `${at === 0 ? 'M' : 'L'}${x} ${y}`).join('')),
      path('tail', late.map(({ row, x, y }) => `M${this.clipped(this.right(row))} ${y}H${x}`).join('')),
    );
    const above = [path('points', marks.map(({ x, y }) => `M${x} ${y}h0`).join(''))];
    if (blocked) above.push(path('stuck', `M${this.clipped(end)} ${this.stateTop}V${this.height}`));
    return { below, above };
  }

  private faults(): SVGElement[] {
    const { scene } = this;
    return scene.model.faults.flatMap(({ name, label, color, from, to }) => {
      const [left, right] = [scene.xOf(scene.positionOf(from)), scene.xOf(scene.positionOf(to))];
      const y = axisHeight + this.faultNames.indexOf(name) * rowHeight;
      return right < 0 || left > scene.width ? [] : this.box('fault', left, right, y, label || name, color);
    });
  }

  private axis(): SVGElement[] {
    const { scene } = this;
    const { positions, model, from, unit, width } = scene;
    const ticks: (readonly [position: number, text: string])[] = scene.isToScale
      ? secondTicks(from, from + width * unit, width / 110).map(({ ns, text }) => [ns, `${text} s`] as const)
      : [];
    // When time is not to scale, ticks are placed at events. They are spaced from the start of the history, so that
    // they move with the content when panning.
    const gap = 140 * unit;
    for (let at = Math.floor(from / gap); !scene.isToScale && at * gap < from + width * unit; at++) {
      const event = firstWhere(positions.length, (one) => scene.positionOf(one) > Math.max(0, at * gap));
      const text = model.isTimed ? atSeconds(model.timesNs[event] ?? 0) : `op ${event}`;
      if (event < positions.length && scene.positionOf(event) < (at + 0.5) * gap)
        ticks.push([scene.positionOf(event), text]);
    }
    return ticks.flatMap(([position, text]) => [
      svg('path', { class: 'tick-mark', d: `M${scene.xOf(position)} 5v14` }),
      svg('text', { class: 'tick', x: scene.xOf(position) + 4, y: 15 }, text),
    ]);
  }

  /** Labels each lane with its first visible process, or else with the last process before the viewport. */
  private rowLabels(): SVGElement[] {
    const { rows, selected } = this.scene;
    const processes = new Map<number, number>();
    for (const row of rows)
      if (!processes.has(this.lane(row)) || this.right(row) < 0) processes.set(this.lane(row), row.process);
    for (const row of this.visible.toReversed()) processes.set(this.lane(row), row.process);
    if (selected && this.visible.includes(selected)) processes.set(this.lane(selected), selected.process);
    const label = (text: string, y: number): SVGElement =>
      svg(
        'text',
        { class: 'tick', x: margin - 8, y, 'text-anchor': 'end' },
        text.length > 13 ? `${text.slice(0, 12)}…` : text,
      );
    return [
      ...this.faultNames.map((name, at) => label(name, axisHeight + at * rowHeight + 15)),
      ...(selected?.order
        ? [label(`state${selected.order.key && ` of ${selected.order.key}`}`, this.stateTop + 15)]
        : []),
      ...[...this.tops].map(([lane, top]) => label(`process ${processes.get(lane)}`, top + 21)),
    ];
  }
}
