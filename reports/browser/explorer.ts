/** Keeps the explorer's DOM in sync with its scene. */
import { count } from '../data/format.ts';
import { filterFields } from '../explorer/filter.ts';
import { isBlamed, type Model, type Row } from '../explorer/model.ts';
import { Scene } from '../explorer/scene.ts';
import { Clients, lanesIn, margin } from './clients.ts';
import { selectedPane, stepsPane } from './details.ts';
import { boundsOf, byId, html, rect } from './dom.ts';
import { minimapHeight, minimapOf } from './minimap.ts';
import { counted, language, say } from './words.ts';

/** A longer drop-down would be slow and unusable. Other values are reachable by text search or by link. */
const choicesMax = 1_000;
/** The part of the window's height that the lanes may take, as in the style sheet. */
const stageShare = 0.7;

export class Explorer {
  readonly scene: Scene;
  readonly stage = byId('stage');
  readonly minimap = byId<SVGSVGElement>('minimap');
  /** The culprits of violations and of failed linearizations, most informative first. */
  readonly blamed: readonly Row[];
  clients: Clients | undefined;
  /** Inputs of the last draw, used to skip the expensive parts if nothing changed. */
  private drawn: {
    rows?: readonly Row[];
    width?: number;
    selected?: Row | undefined;
    overview?: SVGElement;
  } = {};

  constructor(model: Model) {
    const { rows, violations } = model;
    this.scene = new Scene(model);
    this.blamed = [...new Set([...violations.map(({ culprit }) => culprit), ...rows.filter(isBlamed)])];
    byId('explorer').hidden = false;
    byId('next-violation').hidden = this.blamed.length === 0;
    const violated = new Set(this.blamed.flatMap(({ keys }) => keys));
    const keys = [...new Set([...violated, ...rows.flatMap((row) => row.keys)])];
    fillChoices('key', keys, (key) => (violated.has(key) ? `${key} ✗` : key));
    fillChoices('process', [
      ...new Set(rows.toSorted((a, b) => a.process - b.process).map(({ client }) => client)),
    ]);
    fillChoices(
      'violation',
      violations.map(({ number }) => String(number)),
      (number) => say('only', number),
    );
    fillChoices('outcome', ['ok', 'mismatch', 'fail', 'info'], say);
    this.measure();
  }

  measure(): void {
    // A folded stage may have no width.
    if (this.stage.clientWidth === 0) return;
    this.scene.width = Math.max(100, this.stage.clientWidth - margin);
    this.scene.lanesInView = lanesIn(stageShare * innerHeight, this.scene.model);
  }

  draw(): void {
    const { scene, drawn } = this;
    const { rows, selected, width, extent, from, unit } = scene;
    this.clients = new Clients(scene);
    this.stage.classList.toggle('whole', scene.isolated !== undefined);
    byId('clients').setAttribute('height', String(this.clients.height));
    byId('clients').replaceChildren(...this.clients.elements());

    const isArranged = drawn.rows !== rows;
    const full = Math.max(1, Math.round(this.minimap.clientWidth));
    const overview = (!isArranged && drawn.width === width && drawn.overview) || minimapOf(scene, full);
    const [left, right] = [
      Math.max(0, from / (extent || 1)),
      Math.min(1, (from + width * unit) / (extent || 1)),
    ];
    const frame = rect(left * full, 1, Math.max(3, (right - left) * full), minimapHeight - 2, {
      class: 'window',
    });
    this.minimap.replaceChildren(overview, frame);

    if (isArranged) this.drawToolbar();
    if (isArranged || drawn.selected !== selected) this.drawPanes();
    this.drawn = { rows, width, selected, overview };
  }

  private drawToolbar(): void {
    const { filter, rows, model } = this.scene;
    for (const name of filterFields) {
      const field = byId<HTMLSelectElement | HTMLInputElement>(`filter-${name}`);
      if (field.value !== filter[name]) field.value = filter[name];
      // The drop-down lacks the value if it was truncated, or if the link refers to a value that does not exist.
      if (field.value !== filter[name]) field.append(new Option(filter[name], filter[name], true, true));
    }
    byId<HTMLInputElement>('to-scale').checked = this.scene.isToScale;
    const all = counted(model.rows.length, 'operation');
    byId('matching').textContent =
      rows.length === model.rows.length ? all : count(rows.length, language) + say('of', all);
  }

  private drawPanes(): void {
    const { scene } = this;
    const { selected } = scene;
    byId('steps').replaceChildren(...(selected ? stepsPane(scene, selected) : []));
    byId('selected').replaceChildren(...(selected ? selectedPane(scene, selected) : [say('noMatch')]));
    const [list] = byId('steps').getElementsByTagName('div');
    if (list === undefined) return;
    const current = list.querySelector<HTMLElement>('[aria-current=true]');
    list.scrollTop = current
      ? current.offsetTop - list.clientHeight / 2
      : (list.scrollHeight - list.clientHeight) / 2;
    const ring = this.stage.querySelector('.ring')?.getBoundingClientRect();
    const { top, bottom } = boundsOf(this.stage);
    if (ring && (ring.top < top || ring.bottom > bottom))
      this.stage.scrollTop += ring.top - (top + bottom) / 2;
  }
}

function fillChoices<Value extends string>(
  name: string,
  values: readonly Value[],
  textOf = (value: Value): string => value,
): void {
  const options = values.slice(0, choicesMax).map((value) => html('option', { value }, textOf(value)));
  const list = byId(`filter-${name}`);
  list.append(html('option', { value: '' }, say('all')), ...options);
  (list.parentElement as HTMLElement).hidden = values.length === 0;
}
