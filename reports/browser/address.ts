/**
 * Keeps a page's state in its address, so that a reload, Back and a copied link show what was on screen. Reports use the
 * query, which links to their parts leave alone. The playground uses the fragment, which is never sent to a server.
 */

/** The empty value removes a field. */
export type Fields = Readonly<Record<string, string>>;

export class Address {
  private readonly show: (fields: URLSearchParams) => void;
  private readonly part: 'search' | 'hash';
  /** That part of the address, as the page last showed it. */
  private shown: string | undefined;

  /** `show` must set everything that the fields decide, also for those that are absent. */
  constructor(show: (fields: URLSearchParams) => void, part: 'search' | 'hash' = 'search') {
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
    this.show(this.fieldsWith(changed));
    this.record(changed, isStep);
  }

  /** The same, for a state that the page already shows. */
  record(changed: Fields, isStep: boolean): void {
    const link = this.linkWith(changed);
    if (link !== location.href) history[isStep ? 'pushState' : 'replaceState'](null, '', link);
    this.shown = location[this.part];
  }

  linkWith(changed: Fields): string {
    const url = new URL(location.href);
    url[this.part] = this.fieldsWith(changed).toString();
    return url.href;
  }

  private fieldsWith(changed: Fields): URLSearchParams {
    const fields = new URLSearchParams(location[this.part].slice(1));
    for (const [name, value] of Object.entries(changed))
      if (value === '') fields.delete(name);
      else fields.set(name, value);
    return fields;
  }
}
