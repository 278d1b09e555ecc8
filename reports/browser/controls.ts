/** Handles the explorer's input: keyboard, pointer, toolbar and links. The address's query holds the view. */
import { filterFields, filterIn, noFilter, parseLink } from '../explorer/filter.ts';
import type { Model, Row } from '../explorer/model.ts';
import type { Scene } from '../explorer/scene.ts';
import { Address } from './address.ts';
import { margin } from './clients.ts';
import { listedRows, positionIn } from './details.ts';
import { boundsOf, byId, clamp, html } from './dom.ts';
import { Explorer } from './explorer.ts';
import { reveal } from './folds.ts';
import { say } from './words.ts';

/** Returns a function that follows a link such as `#op=12`. */
export function startExplorer(model: Model): (link: string) => void {
  const explorer = new Explorer(model);
  const { scene, stage } = explorer;
  const show = (fields: URLSearchParams): void => {
    scene.isToScale = fields.has('time');
    if (fields.has('span'))
      scene.arrange(filterIn(fields), scene.isToScale, rowOfEvent(model, fields.get('op')));
    else if (explorer.blamed.length > 0) showViolation(scene, explorer.blamed[0]);
    else showFirstServed(scene);
    scene.frame(Number(fields.get('left')), Number(fields.get('span')));
    explorer.draw();
  };
  const address = new Address(show);
  const update = (): void => {
    // The page shows the rounded view that its address has.
    const [left, span] = [Math.round(scene.from), Math.round(scene.width * scene.unit)];
    scene.frame(left, span);
    explorer.draw();
    const [op, time] = [String(scene.selected?.id ?? ''), scene.isToScale ? 'to-scale' : ''];
    address.record({ ...scene.filter, op, time, left: String(left), span: String(span) }, false);
    if (location.hash !== '#history') history.replaceState(null, '', '#history');
  };
  const open = (link: string): void => {
    const { op, filter } = parseLink(link) ?? {};
    if (filter === undefined) return;
    reveal(stage);
    explorer.measure();
    const row = rowOfEvent(model, op);
    scene.arrange(filter, scene.isToScale, row);
    scene.select(row);
    // A link with other filters was made from a view, and restores it.
    if (filterFields.every((name) => name === 'key' || filter[name] === '')) scene.revealProof();
    update();
    if (op && !row) byId('selected').prepend(html('p', { class: 'warning' }, say('noOp', op)));
    byId('history').scrollIntoView();
    stage.focus({ preventScroll: true });
  };

  address.follow();
  new ResizeObserver(() => {
    const { width } = scene;
    explorer.measure();
    if (scene.width !== width) show(new URLSearchParams(location.search));
  }).observe(stage);
  listenToKeys(explorer, update);
  listenToPointer(explorer, update);
  byId('explorer').oninput = () => {
    const values = filterFields.map(
      (name) => [name, byId<HTMLInputElement>(`filter-${name}`).value] as const,
    );
    scene.arrange({ ...noFilter, ...Object.fromEntries(values) }, byId<HTMLInputElement>('to-scale').checked);
    update();
  };
  return open;
}

/** Explanations may refer to an operation by its invocation or by its completion. */
function rowOfEvent({ rows }: Model, event: string | null | undefined): Row | undefined {
  const index = event ? Number(event) : NaN;
  return rows.find(({ id, end, outcome }) => id === index || (end === index && outcome !== 'open'));
}

/** Starts at the first success, because earlier operations may have failed only because there was no leader yet. */
function showFirstServed(scene: Scene): void {
  const succeeded = scene.model.rows.filter(({ outcome }) => outcome === 'ok');
  const servingFrom = succeeded.reduce((first, { end }) => Math.min(first, end), Infinity);
  const row = succeeded.find(({ id }) => id > servingFrom) ?? succeeded[0];
  scene.arrange(noFilter, scene.isToScale, row);
  const hasEarlyFailures = scene.rows.some(({ id, outcome }) => outcome !== 'ok' && id < servingFrom);
  if (row !== undefined && hasEarlyFailures) scene.panTo(scene.positionOf(row.id) - 20 * scene.unit);
}

/** Filters to the violation's key, unless the proof involves other keys. */
function showViolation(scene: Scene, row: Row | undefined): void {
  const [key = ''] = scene.hasKeys ? (row?.keys ?? []) : [];
  const isOnKey =
    row?.order?.key !== '' && (row?.violation?.rows ?? []).every(({ keys }) => keys.includes(key));
  scene.arrange({ ...noFilter, key: isOnKey ? key : '' }, scene.isToScale, row);
  scene.revealProof();
}

function actionsOf({ scene, blamed, stage }: Explorer): Readonly<Record<string, () => void>> {
  const move = (by: number) => (): void => scene.select(scene.rows[scene.indexOf(scene.selected) + by]);
  const step = (by: number) => (): void => {
    if (scene.selected === undefined) return;
    const rows = listedRows(scene);
    const position = positionIn(rows, scene.selected);
    scene.select(rows[rows[position] === scene.selected || by < 0 ? position + by : position]);
  };
  const pan = (by: number) => (): void => scene.panTo(scene.from + by * scene.width * scene.unit);
  const zoom = (factor: number) => (): void => {
    const x = scene.xOf(scene.positionOf(scene.selected?.id));
    scene.zoom(factor, x === clamp(x, 0, scene.width) ? x : scene.width / 2);
  };
  return {
    ArrowLeft: move(-1),
    ArrowRight: move(1),
    ArrowUp: step(-1),
    ArrowDown: step(1),
    ShiftArrowLeft: pan(-0.5),
    ShiftArrowRight: pan(0.5),
    Home: () => scene.select(scene.rows[0]),
    End: () => scene.select(scene.rows.at(-1)),
    '+': zoom(2),
    '=': zoom(2),
    '-': zoom(0.5),
    0: zoom(0),
    v() {
      const next = blamed[(blamed.findIndex((row) => row === scene.selected) + 1) % blamed.length];
      if (next) showViolation(scene, next);
    },
    k() {
      const key = scene.filter.key === '' ? (scene.selected?.keys[0] ?? '') : '';
      scene.arrange({ ...scene.filter, key }, scene.isToScale);
    },
    '/': () => byId('filter-find').focus(),
    Escape() {
      scene.arrange(noFilter, scene.isToScale);
      stage.focus({ preventScroll: true });
    },
  };
}

function listenToKeys(explorer: Explorer, update: () => void): void {
  const actions = actionsOf(explorer);
  byId('explorer').onkeydown = (event) => {
    const { key, shiftKey, ctrlKey, metaKey, altKey, target } = event;
    const isTyping = (target as Element).matches('select, [type=search]') && key !== 'Escape';
    const action = (shiftKey ? actions[`Shift${key}`] : undefined) ?? actions[key];
    if (action === undefined || isTyping || ctrlKey || metaKey || altKey) return;
    event.preventDefault();
    action();
    update();
  };
  byId('explorer').onclick = ({ target }) => {
    const { key, op } = (target as Element).closest<HTMLElement>('[data-key], [data-op]')?.dataset ?? {};
    if (key !== undefined) actions[key]?.();
    else if (op === undefined) return;
    else {
      explorer.scene.select(rowOfEvent(explorer.scene.model, op));
      explorer.stage.focus({ preventScroll: true });
    }
    update();
  };
}

function listenToPointer(explorer: Explorer, update: () => void): void {
  const { scene, minimap } = explorer;
  const clients = byId<SVGSVGElement>('clients');
  const pointOf = ({ clientX, clientY }: MouseEvent): [x: number, y: number] => {
    const { left, top } = boundsOf(clients);
    return [clientX - left - margin, clientY - top];
  };
  let origin = { x: 0, from: 0 };
  clients.onpointerdown = ({ clientX, pointerId }) => {
    origin = { x: clientX, from: scene.from };
    clients.setPointerCapture(pointerId);
  };
  clients.onpointermove = ({ clientX, pointerId }) => {
    if (!clients.hasPointerCapture(pointerId)) return;
    scene.panTo(origin.from - (clientX - origin.x) * scene.unit);
    explorer.draw();
  };
  clients.onpointerup = (event) => {
    if (Math.abs(event.clientX - origin.x) < 4)
      scene.selected = explorer.clients?.rowAt(...pointOf(event)) ?? scene.selected;
    update();
  };
  clients.onpointercancel = minimap.onpointerup = minimap.onpointercancel = update;
  // Browsers limit how often an address may change, so a wheel's many events are recorded at the next other input.
  let hasWheeled = false;
  for (const type of ['pointermove', 'keydown', 'blur'])
    addEventListener(type, () => {
      if (hasWheeled) update();
      hasWheeled = false;
    });
  // Plain vertical scrolling is left to the page. Browsers report a pinch as Ctrl + wheel.
  clients.onwheel = (event) => {
    const { ctrlKey, metaKey, deltaX, deltaY } = event;
    if (ctrlKey || metaKey) scene.zoom(2 ** (-clamp(deltaY, -50, 50) / 100), pointOf(event)[0]);
    else if (Math.abs(deltaX) > Math.abs(deltaY)) scene.panTo(scene.from + deltaX * scene.unit);
    else return;
    event.preventDefault();
    explorer.draw();
    hasWheeled = true;
  };
  minimap.onpointerdown = minimap.onpointermove = ({ type, pointerId, clientX }) => {
    if (type === 'pointerdown') minimap.setPointerCapture(pointerId);
    if (!minimap.hasPointerCapture(pointerId)) return;
    const { left, width } = boundsOf(minimap);
    scene.panTo(((clientX - left) / width) * scene.extent - (scene.width * scene.unit) / 2);
    explorer.draw();
  };
}
