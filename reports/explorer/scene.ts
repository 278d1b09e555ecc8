/** The explorer's state: the filtered operations, the selection and the viewport. Does not use the DOM. */
import { matches, noFilter, type Filter } from './filter.ts';
import { lanesOf, lanesOfProof, pointsOf, spacedEvents } from './layout.ts';
import { firstWhere, type Model, type Order, type Row, type Violation } from './model.ts';

/** Character width of the monospaced labels, in pixels. */
export const characterWidth = 7.3;
const labelLengthMax = 36;
/** The space before the first event and after the last, in pixels. */
const padding = 24;
/** How far the view may zoom out to show a proof among the other operations. Labels are cut short beyond that. */
const zoomOutMax = 1.3;

export class Scene {
  readonly model: Model;
  readonly laneOf: ReadonlyMap<number, number>;
  readonly hasKeys: boolean;
  filter = noFilter;
  isToScale = false;
  /** The operations that pass the filter. */
  rows: readonly Row[] = [];
  selected: Row | undefined;
  /**
   * The position of each event: in nanoseconds if drawn to scale, otherwise in pixels at the zoom where all labels
   * fit.
   */
  positions: Float64Array = new Float64Array();
  /** The viewport: the position of its left edge, the distance per pixel, and its width in pixels. */
  from = 0;
  unit = 1;
  width = 1;
  /** How many lanes fit without scrolling. */
  lanesInView = Infinity;
  /** The lanes of a proof that is shown alone. */
  private ownLanes: ReadonlyMap<number, number> | undefined;
  private points = new Map<Order, Float64Array>();

  constructor(model: Model) {
    this.model = model;
    this.laneOf = lanesOf(model.rows);
    this.hasKeys = new Set(model.rows.map(({ keys }) => keys[0])).size > 1;
  }

  /** Recomputes the layout, and moves to the selected operation, or to the nearest one that passes the filter. */
  arrange(filter: Filter, isToScale: boolean, wanted = this.selected): void {
    const { rows, timesNs } = this.model;
    [this.filter, this.isToScale] = [filter, isToScale];
    this.rows = rows.filter((row) => matches(row, filter));
    this.ownLanes = this.isolated && lanesOfProof(this.isolated);
    const at = this.indexOf(wanted);
    this.selected = this.rows[at] ?? this.rows.at(-1);
    // A proof that is shown alone has room for longer labels.
    const lengthMax = filter.violation === '' ? labelLengthMax : 2 * labelLengthMax;
    const widthOf = (row: Row): number => Math.min(this.labelOf(row).length, lengthMax) * characterWidth + 14;
    this.positions = isToScale ? timesNs : spacedEvents(this.rows, timesNs.length, widthOf);
    this.points = new Map();
    const [before, after] = [this.rows[Math.max(0, at - 10)], this.rows[at + 10] ?? this.rows.at(-1)];
    const nearby = this.positionOf(after?.id) - this.positionOf(before?.id);
    this.unit = isToScale ? Math.max(nearby, this.lengthOf(this.selected) * 2, 1) / this.width : 1;
    this.centreOn(this.selected);
  }

  labelOf(row: Row): string {
    const { keys, label } = row;
    const tag = this.tagOf(row);
    const isNamed = this.hasKeys && this.filter.key === '' && keys.length > 0 && !label.startsWith('txn ');
    return `${tag && `${tag}: `}${isNamed ? `${keys.join()}: ${label}` : label.replace(/^txn /, '')}`;
  }

  /** `T1`, if the explanation of the marked violation calls the operation that. */
  tagOf(row: Row): string {
    const violation = row.proves && this.violation;
    return violation?.tags[violation.rows.indexOf(row)] ?? '';
  }

  /** The operation's index in `rows`, or its insertion point if it is filtered out. */
  indexOf(row: Row | undefined): number {
    return firstWhere(this.rows.length, (at) => (this.rows[at]?.id ?? 0) >= (row?.id ?? 0));
  }

  /** Clears the filters that would hide the operation, and pans only if it is out of view. */
  select(row: Row | undefined): void {
    if (row === undefined) return;
    if (!matches(row, this.filter)) {
      const { key } = this.filter;
      this.arrange({ ...noFilter, key: row.keys.includes(key) ? key : '' }, this.isToScale, row);
    }
    this.selected = row;
    const [left, right] = [this.xOf(this.positionOf(row.id)), this.xOf(this.positionOf(row.end))];
    const fits = right - left < this.width / 2;
    if (fits ? left < 0 || right > this.width : right < 0 || left > this.width) this.centreOn(row);
  }

  /** Pans to show the lead-up to the operation, or the whole proof if it is shown alone. */
  centreOn(row: Row | undefined): void {
    if (this.isolated) return this.fit(this.rows);
    const length = Math.min(this.lengthOf(row), (this.width * this.unit) / 2);
    this.panTo(this.positionOf(row?.id) + length / 2 - 0.7 * this.width * this.unit);
  }

  /**
   * Brings the whole proof into view if the selected operation is a violation's culprit. Other operations are hidden if
   * it does not fit among them, or has arrows that would cross them.
   */
  revealProof(): void {
    const { selected, violation, unit } = this;
    if (violation === undefined || violation.culprit !== selected || this.isolated) return;
    const { rows, arrows, number } = violation;
    this.fit(rows);
    const lowest = Math.max(...rows.map((row) => this.lane(row)));
    const lanes = new Set(this.rows.map((row) => this.lane(row)).filter((lane) => lane <= lowest));
    const fits = this.unit <= zoomOutMax * unit && lanes.size <= this.lanesInView;
    if (!fits || arrows.length > 0 || !rows.every((row) => matches(row, this.filter)))
      this.arrange({ ...noFilter, violation: String(number) }, this.isToScale);
  }

  /** The violation whose proof is shown alone. */
  get isolated(): Violation | undefined {
    return this.model.violations.find(({ number }) => String(number) === this.filter.violation);
  }

  /** The violation whose proof is marked. */
  get violation(): Violation | undefined {
    return this.isolated ?? this.selected?.violation;
  }

  /** The linearization to show. Beside a cycle, it would suggest that one of the transactions is to blame. */
  get order(): Order | undefined {
    return this.violation?.isMutual ? undefined : this.selected?.order;
  }

  lane({ process }: Row): number {
    return this.ownLanes?.get(process) ?? this.laneOf.get(process) ?? 0;
  }

  /** Zooms out and pans as little as it takes to show these operations. Of one that never ends, the start is enough. */
  private fit(rows: readonly Row[]): void {
    const shownOf = (row: Row): number =>
      row.outcome === 'open'
        ? Math.min(this.lengthOf(row), labelLengthMax * characterWidth * this.unit)
        : this.lengthOf(row);
    const first = Math.min(this.extent, ...rows.map(({ id }) => this.positionOf(id)));
    const last = Math.max(first, ...rows.map((row) => this.positionOf(row.id) + shownOf(row)));
    this.unit = Math.max(this.unit, (last - first) / (this.width - 2 * padding));
    const [earliest, latest] = [last - (this.width - padding) * this.unit, first - padding * this.unit];
    this.panTo(Math.min(latest, Math.max(earliest, this.from)));
  }

  panTo(from: number): void {
    const margin = padding * this.unit;
    this.from = Math.max(-margin, Math.min(from, this.extent + margin - this.width * this.unit));
  }

  /** Sets the viewport, unless these numbers describe none. */
  frame(from: number, span: number): void {
    if (![from, span].every(Number.isSafeInteger) || span < 1) return;
    this.unit = span / this.width;
    this.panTo(from);
  }

  /** Keeps the pixel `x` in place. A factor of 0 shows everything. */
  zoom(factor: number, x: number): void {
    const fixed = this.from + x * this.unit;
    const whole = Math.max(this.extent / (this.width - 2 * padding), this.isToScale ? 0.1 : 1);
    this.unit = Math.min(whole, Math.max(this.unit / factor, this.isToScale ? 0.1 : 0.125));
    this.panTo(fixed - x * this.unit);
  }

  get extent(): number {
    return this.positions.at(-1) ?? 0;
  }

  positionOf(event = 0): number {
    return this.positions[event] ?? 0;
  }

  /** Converts a position to pixels from the viewport's left edge. */
  xOf(position: number): number {
    return (position - this.from) / this.unit;
  }

  pointsOf(order: Order): Float64Array {
    const points = this.points.get(order) ?? pointsOf(order, this.positions);
    this.points.set(order, points);
    return points;
  }

  private lengthOf(row: Row | undefined): number {
    return this.positionOf(row?.end) - this.positionOf(row?.id);
  }
}
