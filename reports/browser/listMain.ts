/** Entry point of the script of a class's page, a submission's, and the list of runs. The address holds sorting and filter. */
import { Address } from './address.ts';
import { carryClassState } from './classLinks.ts';
import { startCopyButtons } from './copy.ts';
import { allOf } from './dom.ts';

const filter = document.querySelector<HTMLInputElement>('#filter input');
const tables = allOf<HTMLTableElement>('.matrix').map((table, at) => {
  const headings = [...table.tHead!.rows[0]!.cells];
  const sorted = headings.findIndex((heading) => heading.hasAttribute('aria-sort'));
  const body = table.tBodies[0]!;
  const initial = sorted < 0 ? '' : `${sorted}-${headings[sorted]!.getAttribute('aria-sort')}`;
  return { field: `sort${at}`, headings, body, rows: [...body.rows], initial };
});

function valueIn(row: HTMLTableRowElement, column: number): string | number {
  const { dataset, textContent } = row.cells[column]!;
  return dataset['value'] === undefined ? textContent : Number(dataset['value']);
}

function compare(a: string | number, b: string | number): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  return String(a).localeCompare(String(b), 'es', { numeric: true });
}

/** Without case or accents. */
function plain(text: string): string {
  return text.normalize('NFD').replaceAll(/\p{M}/gu, '').toLowerCase();
}

function show(fields: URLSearchParams): void {
  const wanted = fields.get('filter') ?? '';
  if (filter && filter.value !== wanted) filter.value = wanted;
  for (const { field, headings, body, rows, initial } of tables) {
    const [, number, direction = null] =
      /^(\d+)-(ascending|descending)$/.exec(fields.get(field) ?? initial) ?? [];
    const column = Number(number);
    const sign = direction === 'ascending' ? 1 : -1;
    for (const [at, heading] of headings.entries()) heading.ariaSort = at === column ? direction : null;
    for (const row of rows) row.hidden = !plain(row.textContent).includes(plain(wanted.trim()));
    body.append(
      ...(column < headings.length
        ? rows.toSorted((one, other) => sign * compare(valueIn(one, column), valueIn(other, column)))
        : rows),
    );
  }
  carryClassState(fields);
}

const address = new Address(show);
for (const { field, headings, rows } of tables)
  for (const [column, heading] of headings.entries())
    heading.querySelector('button')!.onclick = () => {
      // Names start with A, and numbers with the greatest.
      const isText = rows.some((row) => typeof valueIn(row, column) === 'string');
      const isAscending = heading.ariaSort === null ? isText : heading.ariaSort === 'descending';
      address.change({ [field]: `${column}-${isAscending ? 'ascending' : 'descending'}` }, true);
    };
filter?.addEventListener('input', () => address.change({ filter: filter.value }, false));
filter?.parentElement?.removeAttribute('hidden');
address.follow();
startCopyButtons();
