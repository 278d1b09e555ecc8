/**
 * Detects values that are distinct in EDN but equal in JSON: `:a`, `a`, `\a` and `"a"`; `22/7` and `"22/7"`; or the
 * maps `{1 2}` and `{"1" 2}`. Checkers would treat them as one value, so a history that contains both is rejected.
 * Nemesis events and errors are ignored.
 */
const atoms = 0;
const keys = 1;

export class EdnKinds {
  /** The EDN kind first seen for each text, separately for atoms and map keys. */
  private readonly known = [new Map<string, string>(), new Map<string, string>()] as const;
  /** The entries of the current operation that are not yet in `known`. */
  private readonly found: (readonly [table: typeof atoms | typeof keys, text: string, kind: string])[] = [];

  atom(text: string, kind: string): void {
    if (this.known[atoms].get(text) !== kind) this.found.push([atoms, text, kind]);
  }

  key(text: string, kind: string): void {
    if (this.known[keys].get(text) !== kind) this.found.push([keys, text, kind]);
  }

  /** Discards the entries of the current operation. */
  drop(): void {
    this.found.length = 0;
  }

  /** Commits the entries of the current operation. Returns an error message if a text now has two kinds. */
  keep(): string | undefined {
    for (const [table, text, kind] of this.found) {
      const before = this.known[table].get(text) ?? kind;
      this.known[table].set(text, kind);
      if (before === kind) continue;
      const what = table === keys ? `map key ${text}` : text;
      const [one, other] = [before, kind].sort();
      return `expected ${what} in one form, found it both as ${one} and as ${other}, which Ordeal cannot tell apart`;
    }
    this.drop();
    return undefined;
  }
}
