/** The explorer's filter, and its encoding in links such as `#op=12&key=x`. */
import type { Row } from './model.ts';

/** An empty field matches everything. */
export interface Filter {
  readonly key: string;
  readonly process: string;
  readonly outcome: string;
  /** The number of the violation whose proof is shown alone. */
  readonly violation: string;
  /** Text to search for in the operation's label, keys, node and error; or `op 12`, for either of its events. */
  readonly find: string;
}

export const noFilter: Filter = { key: '', process: '', outcome: '', violation: '', find: '' };
export const filterFields = ['key', 'process', 'outcome', 'violation', 'find'] as const;

export function matches(row: Row, { key, process, outcome, violation, find }: Filter): boolean {
  return (
    (key === '' || row.keys.includes(key)) &&
    (process === '' || row.client === process) &&
    (violation === '' || row.proves?.some(({ number }) => String(number) === violation) === true) &&
    // Open operations are indeterminate, so they match `info`.
    (outcome === '' || outcome === (row.outcome === 'open' ? 'info' : row.outcome)) &&
    (find === '' ||
      [row.id, ...(row.outcome === 'open' ? [] : [row.end])].some(
        (event) => find.trim().toLowerCase() === `op ${event}`,
      ) ||
      [row.label, ...row.keys, row.node, row.error].join(' ').toLowerCase().includes(find.toLowerCase()))
  );
}

export function linkTo(op: number | undefined, filter: Partial<Filter> = {}): string {
  const fields = Object.entries({ op: String(op ?? ''), ...filter }).filter(([, value]) => value !== '');
  return `#${new URLSearchParams(fields).toString()}`;
}

/** Returns undefined if the link points to another part of the page. */
export function parseLink(hash: string): { readonly op: string | null; readonly filter: Filter } | undefined {
  const fields = new URLSearchParams(hash.slice(1));
  return hash.includes('=') ? { op: fields.get('op'), filter: filterIn(fields) } : undefined;
}

export function filterIn(fields: URLSearchParams): Filter {
  return { ...noFilter, ...Object.fromEntries(filterFields.map((name) => [name, fields.get(name) ?? ''])) };
}
