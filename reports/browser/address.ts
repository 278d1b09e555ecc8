/**
 * Keeps a page's state in its address, so that a reload, Back and a copied link show what was on screen. Reports use the
 * query, which links to their parts leave alone. The playground uses the fragment, which is never sent to a server.
 */

/** The empty value removes a field. */
export type Fields = Readonly<Record<string, string>>;

type Part = 'search' | 'hash';

export class Address {
  private readonly show: (fields: URLSearchParams) => void;
  private readonly part: Part;
  /** That part of the address, as the page last showed it. */
  private shown: string | undefined;

  /** `show` must set everything that the fields decide, also for those that are absent. */
  constructor(show: (fields: URLSearchParams) => void, part: Part = 'search') {
    this.show = show;
    this.part = part;
    addEventListener('popstate', () => this.follow());
  }

  /** Makes the page show what the address says, unless it already does. */
  follow(): void {
    if (this.shown === location[this.part]) return;
    this.shown = location[this.part];
    this.show(new URLSearchParams(this.shown.slice(1)));
  }

  /** Goes to another state. With `isStep`, Back returns to this one. */
  change(changed: Fields, isStep: boolean): void {
    this.show(fieldsWith(changed, this.part));
    this.record(changed, isStep);
  }

  /** The same, for a state that the page already shows. */
  record(changed: Fields, isStep: boolean): void {
    const link = linkWith(changed, this.part);
    if (link !== location.href) history[isStep ? 'pushState' : 'replaceState'](null, '', link);
    this.shown = location[this.part];
  }
}

/** The page's address, with some fields changed. */
export function linkWith(changed: Fields, part: Part): string {
  const url = new URL(location.href);
  url[part] = fieldsWith(changed, part).toString();
  return url.href;
}

function fieldsWith(changed: Fields, part: Part): URLSearchParams {
  const fields = new URLSearchParams(location[part].slice(1));
  for (const [name, value] of Object.entries(changed))
    if (value === '') fields.delete(name);
    else fields.set(name, value);
  fields.sort();
  return fields;
}
