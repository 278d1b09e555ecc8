/** Draws the explorer's viewport: faults, the state of the selected key, and a lane of operations for each client. */
import { atSeconds } from '../data/format.ts';
import { matches } from '../explorer/filter.ts';
import { firstWhere, isBlamed, type Model, type Order, type Row } from '../explorer/model.ts';
import { outcomes } from '../explorer/packed.ts';
import { characterWidth, type Scene } from '../explorer/scene.ts';
import { clamp, rect, secondTicks, svg } from './dom.ts';
import { arrowsOf, type Box } from '../data/arrows.ts';
import { language, say } from './words.ts';

/** The width of the row labels. */
export const margin = 100;
const axisHeight = 22;
const rowHeight = 24;
const laneHeight = 34;
/** Leaves room for arrows and their labels. */
const cycleLaneHeight = 58;
const barHeight = 21;
/**
 * Above this many visible operations, bars are merged into one path, so that drawing takes the same time at any zoom.
 */
const barsMax = 400;
/** Above this many lanes, only lanes with a visible operation are drawn. */
const lanesMax = 200;

/** How many lanes fit in this height, below the axis, the faults and the state. */
export function lanesIn(height: number, { faults }: Model): number {
  const rows = new Set(faults.map(({ name }) => name)).size + 1;
  return Math.floor((height - axisHeight - rows * rowHeight - 2) / laneHeight);
}

export class Clients {
  readonly height: number;
  private readonly scene: Scene;
  private readonly visible: readonly Row[];
  private readonly faultNames: readonly string[];
  /** The y coordinate of each drawn lane. */
  private readonly tops: ReadonlyMap<number, number>;
  private readonly stateTop: number;
  private readonly laneHeight: number;

  constructor(scene: Scene) {
    this.scene = scene;
    this.laneHeight = scene.isolated?.arrows.length ? cycleLaneHeight : laneHeight;
    const inView = scene.rows.filter((row) => this.right(row) >= 0 && this.left(row) <= scene.width);
    const lanesOf = (rows: readonly Row[]): number[] => [...new Set(rows.map((row) => this.scene.lane(row)))];
    const all = lanesOf(scene.rows);
    const lanes = (all.length > lanesMax ? lanesOf(inView).slice(0, lanesMax) : all).sort((a, b) => a - b);
    this.faultNames = [...new Set(scene.model.faults.map(({ name }) => name))];
    this.stateTop = axisHeight + this.faultNames.length * rowHeight;
    const top = this.stateTop + (this.scene.order ? rowHeight + 2 : 0);
    this.tops = new Map(lanes.map((lane, at) => [lane, top + at * this.laneHeight]));
    this.visible = inView.filter((row) => this.tops.has(this.scene.lane(row)));
    this.height = top + lanes.length * this.laneHeight;
  }

  elements(): SVGElement[] {
    const { selected, width } = this.scene;
    const isDense = this.visible.length > barsMax;
    const bars = isDense
      ? this.visible.filter((row) => isBlamed(row) || row.violation?.culprit === row).slice(0, barsMax)
      : this.visible;
    const order = this.scene.order && this.linearization(this.scene.order);
    const plot = svg(
      'g',
      { transform: `translate(${margin})` },
      ...[...this.tops.values()]
        .filter((_, at) => at % 2 === 0)
        .map((top) => rect(0, top, width, this.laneHeight, { class: 'stripe' })),
      ...this.axis(),
      ...this.faults(),
      ...(order?.below ?? []),
      ...(isDense ? outcomes.map((outcome) => this.merged(outcome)) : []),
      ...bars.map((row) => this.bar(row)),
      ...(selected && this.visible.includes(selected) ? this.selection(selected) : []),
      ...(order?.above ?? []),
      ...this.arrows(),
    );
    return [plot, rect(0, 0, margin, this.height, { class: 'margin' }), ...this.rowLabels()];
  }

  /** The operation at a viewport pixel, or within a few pixels of it. */
  rowAt(x: number, y: number): Row | undefined {
    const inLane = this.visible.filter(
      (row) => Math.abs(this.top(row) + barHeight / 2 - y) < this.laneHeight / 2,
    );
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

  private top(row: Row): number {
    return (this.tops.get(this.scene.lane(row)) ?? 0) + (this.laneHeight - barHeight) / 2;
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
    // A transaction keeps its name, however narrow its bar is.
    const [tag = ''] = /^T\d+(?=: )/.exec(text) ?? [];
    const shown =
      text.length <= lengthMax ? text : lengthMax < tag.length + 3 ? tag : `${text.slice(0, lengthMax - 1)}…`;
    return svg(
      'g',
      { class: kind },
      rect(from, y, to - from, barHeight, { rx: 3, ...(color && { fill: color, stroke: color }) }),
      svg('text', { x, y: y + 15 }, shown),
      svg('title', {}, text),
    );
  }

  private bar(row: Row): SVGElement {
    const { selected, violation } = this.scene;
    const isProof = (violation ?? row.violation)?.rows.includes(row) === true;
    const isCulprit = this.scene.isolated
      ? !violation?.isMutual && violation?.culprit === row
      : isBlamed(row);
    const role = isCulprit ? 'blamed' : isProof ? 'proof' : row.order === selected?.order ? '' : 'other';
    return this.box(
      `op ${row.outcome} ${role}`,
      this.left(row),
      this.right(row),
      this.top(row),
      this.scene.labelOf(row),
    );
  }

  /** The dependencies of the marked violation. */
  private arrows(): SVGElement[] {
    const boxOf = (row: Row): Box => {
      const top = this.top(row);
      return {
        left: this.clipped(this.left(row)),
        right: this.clipped(this.right(row)),
        top,
        bottom: top + barHeight,
      };
    };
    const links = (this.scene.violation?.arrows ?? [])
      .filter(({ from, to }) => this.visible.includes(from) || this.visible.includes(to))
      .filter(({ from, to }) => [from, to].every((row) => this.isDrawn(row)))
      .map(({ from, to, label }) => ({ from: boxOf(from), to: boxOf(to), label }));
    return arrowsOf(links, this.scene.width).map(({ line, head, label, x, y }) =>
      svg(
        'g',
        { class: 'dependency' },
        svg('path', { d: line }),
        svg('path', { class: 'head', d: head }),
        svg('text', { x, y }, label),
      ),
    );
  }

  /** Whether the operation has a place in a lane, even if that is outside the viewport. */
  private isDrawn(row: Row): boolean {
    return matches(row, this.scene.filter) && this.tops.has(this.scene.lane(row));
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
    // The steps of hidden operations take no space.
    if (last - first > barsMax && !scene.isolated) return { below: [note(say('zoomIn'), 0)], above: [] };

    const below: SVGElement[] = [];
    let [from, state] = [-8, steps[first - 1]?.state ?? order.initial];
    for (const [at, step] of steps.slice(first, last).entries()) {
      if (step.state === state) continue;
      if (xAt(first + at) - from >= 1)
        below.push(this.box('state', from, xAt(first + at), this.stateTop, state));
      [from, state] = [xAt(first + at), step.state];
    }
    const end = valid === true ? Infinity : blocked ? this.right(blocked.row) : xAt(steps.length - 1);
    // The last state is the one that rules out the blocked operation, so it gets room for its text.
    const roomy = blocked ? Math.max(end, from + Math.min(state.length, 24) * characterWidth + 12) : end;
    if (end > from) below.push(this.box('state', from, roomy, this.stateTop, state));
    if (valid !== true) below.push(note(say(blocked ? 'stuck' : 'stopped'), end > from ? roomy : end));

    const around = Math.max(0, first - 1);
    const marks = steps
      .slice(around, last + 1)
      .map(({ row }, at) => ({ row, x: clamp(xAt(around + at), -1e4, 1e4), y: this.top(row) }))
      .filter(({ row }) => this.isDrawn(row));
    const path = (kind: string, d: string): SVGElement => svg('path', { class: kind, d });
    const late = marks.filter(({ row, x }) => x > this.right(row));
    below.push(
      path('order', marks.map(({ x, y }, at) => `${at === 0 ? 'M' : 'L'}${x} ${y}`).join('')),
      path('tail', late.map(({ row, x, y }) => `M${this.clipped(this.right(row))} ${y}H${x}`).join('')),
    );
    const above = [path('points', marks.map(({ x, y }) => `M${x} ${y}h0`).join(''))];
    if (blocked)
      above.push(path('stuck', `M${this.clipped(end)} ${this.stateTop + barHeight}V${this.height}`));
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
      const text = model.isTimed ? atSeconds(model.timesNs[event] ?? 0, language) : `op ${event}`;
      const position = scene.positionOf(event);
      // Without its first digits, a time would read as another one.
      if (event < positions.length && position >= from && position < (at + 0.5) * gap)
        ticks.push([position, text]);
    }
    return ticks.flatMap(([position, text]) => [
      svg('path', { class: 'tick-mark', d: `M${scene.xOf(position)} 5v14` }),
      svg('text', { class: 'tick', x: scene.xOf(position) + 4, y: 15 }, text),
    ]);
  }

  /** Labels each lane with its first visible process, or else with the last process before the viewport. */
  private rowLabels(): SVGElement[] {
    const { rows, selected } = this.scene;
    const processes = new Map<number, string>();
    for (const row of rows)
      if (!processes.has(this.scene.lane(row)) || this.right(row) < 0)
        processes.set(this.scene.lane(row), row.laneLabel);
    for (const row of this.visible.toReversed()) processes.set(this.scene.lane(row), row.laneLabel);
    if (selected && this.visible.includes(selected))
      processes.set(this.scene.lane(selected), selected.laneLabel);
    const label = (text: string, y: number): SVGElement =>
      svg(
        'text',
        { class: 'tick', x: margin - 8, y, 'text-anchor': 'end' },
        text.length > 15 ? `${text.slice(0, 14)}…` : text,
      );
    return [
      ...this.faultNames.map((name, at) => label(name, axisHeight + at * rowHeight + 15)),
      ...(this.scene.order
        ? [
            label(
              say('state') + (this.scene.order.key && say('of', this.scene.order.key)),
              this.stateTop + 15,
            ),
          ]
        : []),
      ...[...this.tops].map(([lane, top]) => label(processes.get(lane) ?? '', top + this.laneHeight / 2 + 4)),
    ];
  }
}
