/** The explorer's state: the filtered operations, the selection and the viewport. Does not use the DOM. */
import { matches, noFilter, type Filter } from './filter.ts';
import { lanesOf, pointsOf, spacedEvents } from './layout.ts';
import { firstWhere, type Model, type Order, type Row } from './model.ts';

/** Character width of the monospaced labels, in pixels. */
export const characterWidth = 7.3;
const labelLengthMax = 36;
/** The space before the first event and after the last, in pixels. */
const padding = 24;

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
    const widthOf = (row: Row): number =>
      Math.min(this.labelOf(row).length, labelLengthMax) * characterWidth + 14;
    this.positions = isToScale ? timesNs : spacedEvents(this.rows, timesNs.length, widthOf);
    this.points = new Map();
    const at = this.indexOf(wanted);
    this.selected = this.rows[at] ?? this.rows.at(-1);
    const [before, after] = [this.rows[Math.max(0, at - 10)], this.rows[at + 10] ?? this.rows.at(-1)];
    const nearby = this.positionOf(after?.id) - this.positionOf(before?.id);
    this.unit = isToScale ? Math.max(nearby, this.lengthOf(this.selected) * 2, 1) / this.width : 1;
    this.centreOn(this.selected);
  }

  labelOf({ keys, label }: Row): string {
    const isNamed = this.hasKeys && this.filter.key === '' && keys.length > 0 && !label.startsWith('txn ');
    return isNamed ? `${keys.join()}: ${label}` : label.replace(/^txn /, '');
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

  /**
   * Pans to show the lead-up to the operation. Zooms out slightly if that brings a violation's whole proof into view.
   */
  centreOn(row: Row | undefined): void {
    const start = this.positionOf(row?.id);
    const length = Math.min(this.lengthOf(row), (this.width * this.unit) / 2);
    this.panTo(start + length / 2 - 0.7 * this.width * this.unit);
    if (row?.violation?.culprit !== row || row === undefined) return;
    const first = Math.min(...(row.violation?.rows ?? []).map(({ id }) => this.positionOf(id)));
    const unit = Math.max(this.unit, (start + length - first) / (this.width - 2 * padding));
    if (first >= this.from || unit > 1.25 * this.unit) return;
    this.unit = unit;
    this.panTo(first - padding * unit);
  }

  panTo(from: number): void {
    const margin = padding * this.unit;
    this.from = Math.max(-margin, Math.min(from, this.extent + margin - this.width * this.unit));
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
