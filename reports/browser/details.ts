/** The two panes below the lanes: the linearization steps, and the details of the selected operation. */
import { count, decimal, duration } from '../data/format.ts';
import { linkTo } from '../explorer/filter.ts';
import type { Order, Row } from '../explorer/model.ts';
import type { Scene } from '../explorer/scene.ts';
import { html, type Child } from './dom.ts';
import { counted, language, say } from './words.ts';

/** Number of table rows rendered on each side of the selected row. */
const rowsAround = 60;
const linksMax = 12;

/** The rows of the table: the selected key's linearization, or all filtered operations if it has none. */
export function listedRows({ order, rows }: Scene): readonly Row[] {
  const { steps, blocked } = order ?? {};
  return steps ? [...steps.map(({ row }) => row), ...(blocked ? [blocked.row] : [])] : rows;
}

/** The index of the selected operation in `rows`, or else of the first operation invoked after it. */
export function positionIn(rows: readonly Row[], selected: Row): number {
  const own = rows.indexOf(selected);
  const next = own === -1 ? rows.findIndex(({ id }) => id > selected.id) : own;
  return next === -1 ? rows.length : next;
}

export function stepsPane(scene: Scene, selected: Row): HTMLElement[] {
  const { order } = scene;
  const listed = listedRows(scene);
  const position = positionIn(listed, selected);
  const lines = listed.slice(Math.max(0, position - rowsAround), position + rowsAround).map((row) => {
    const cells = order
      ? stepCells(row, order)
      : [String(row.id), scene.labelOf(row), row.client, say(row.outcome)];
    const isBlocked = row === order?.blocked?.row;
    const isUnchanged = order !== undefined && !isBlocked && stateBefore(row, order) === cells[3];
    const kind = isBlocked ? 'impossible' : isUnchanged ? 'unchanged' : '';
    const attributes = { class: kind, 'data-op': row.id, 'aria-current': String(row === selected) };
    return html('tr', attributes, ...cells.map((cell) => html('td', {}, cell)));
  });
  const names = order
    ? [say('step'), say('operation'), say('process'), say('stateAfter')]
    : ['op', say('operation'), say('process'), say('outcome')];
  const head = html('thead', {}, html('tr', {}, ...names.map((name) => html('th', { scope: 'col' }, name))));
  return [
    html('h3', {}, order ? titleOf(order) : say('listTitle')),
    html('div', { tabindex: 0 }, html('table', {}, head, html('tbody', {}, ...lines))),
  ];
}

function titleOf({ key, valid, steps }: Order): string {
  return say(`${valid}Order`, key && say('of', key), counted(steps.length, 'step'));
}

function stepCells({ step, label, client }: Row, { steps }: Order): string[] {
  return step === undefined
    ? ['✗', label, client, say('impossible')]
    : [count(step + 1, language), label, client, steps[step]?.state ?? ''];
}

function stateBefore({ step = 0 }: Row, { steps, initial }: Order): string {
  return steps[step - 1]?.state ?? initial;
}

export function selectedPane(scene: Scene, row: Row): HTMLElement[] {
  const { model, filter, violation } = scene;
  const { id, end, outcome, keys } = row;
  const tagged = (one: Row, text: string): string => `${scene.tagOf(one) && `${scene.tagOf(one)}: `}${text}`;
  const link = (to: Row): HTMLElement =>
    html(
      'a',
      { href: linkTo(to.id, filter) },
      tagged(to, `${to.label.replace(/(.{32}).+/, '$1…')} (op ${to.id})`),
    );
  const links = (rows: readonly Row[]): Child[] => [
    ...rows.slice(0, linksMax).map(link),
    ...(rows.length > linksMax ? [say('more', rows.length - linksMax)] : []),
  ];
  const concurrent = model.rows.filter(
    (other) =>
      other.id < end &&
      id < other.end &&
      other !== row &&
      (keys.length === 0 || other.keys.some((key) => keys.includes(key))),
  );
  const [startNs = 0, endNs = 0] = [model.timesNs[id], model.timesNs[end]];
  const lasting = outcome === 'open' ? '' : say('lasting', duration(endNs - startNs, language));
  const time = `${decimal((startNs / 1e9).toFixed(6), language)} s${lasting}`;
  const facts: Record<string, readonly Child[]> = {
    [say('events')]: [
      html('a', { href: linkTo(id, filter) }, outcome === 'open' ? `op ${id}` : `ops ${id}–${end}`),
      model.isTimed ? say('at', time) : '',
    ],
    [say('client')]: [`${say('process')} ${row.client}${row.node && say('servedBy', row.node)}`],
    [say(keys.length > 1 ? 'keys' : 'key')]: keys.length > 0 ? [keys.join(', ')] : [],
    [say('outcome')]: [`${say(outcome)}${row.error && `: ${row.error}`}${say(`${outcome}Means`)}`],
    [say('linearization')]: row.order && !violation?.isMutual ? describePosition(row, row.order) : [],
    [say('concurrent')]: links(concurrent),
    ...(violation && {
      [say('violation', violation.number)]: [violation.explanation],
      [say('proof')]: links(violation.rows.filter((other) => other !== row).reverse()),
    }),
  };
  const entries = Object.entries(facts).filter(([, children]) => children.length > 0);
  return [
    html('h3', {}, tagged(row, row.label)),
    html(
      'dl',
      {},
      ...entries.flatMap(([name, children]) => [html('dt', {}, name), html('dd', {}, ...children)]),
    ),
  ];
}

/** Describes an operation's place in the linearization. */
function describePosition(row: Row, order: Order): Child[] {
  const { steps, blocked, valid } = order;
  const code = (state = ''): HTMLElement => html('code', {}, state);
  if (row.step !== undefined)
    return [
      `${say('step')} ${count(row.step + 1, language)}: `,
      code(stateBefore(row, order)),
      ' → ',
      code(steps[row.step]?.state),
    ];
  if (row === blocked?.row) {
    const states = blocked.states.flatMap((state, at) => [say(at === 0 ? 'couldBe' : 'or'), code(state)]);
    return [html('span', { class: 'bad' }, say('unexplained')), ...states];
  }
  if (row.outcome === 'fail' || row.outcome === 'mismatch') return [say('leftOut')];
  return [say(valid === true ? 'unneeded' : 'notReached')];
}
