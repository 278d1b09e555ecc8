/**
 * What EDN tells apart and JSON does not: `:a`, `a`, `\a` and `"a"`, `22/7` and `"22/7"`, or the maps `{1 2}` and `{"1" 2}`. A history that has
 * both would be judged as if they were one value, so it is refused. What the nemesis says, and errors, count for nothing.
 */
const atoms = 0;
const keys = 1;

export class EdnKinds {
  /** By text: what stood for it first, alone or as the key of a map. */
  private readonly known = [new Map<string, string>(), new Map<string, string>()] as const;
  /** What is new in the operation at hand: table, text and kind, one after the other. */
  private readonly found: (readonly [table: typeof atoms | typeof keys, text: string, kind: string])[] = [];

  atom(text: string, kind: string): void {
    if (this.known[atoms].get(text) !== kind) this.found.push([atoms, text, kind]);
  }

  key(text: string, kind: string): void {
    if (this.known[keys].get(text) !== kind) this.found.push([keys, text, kind]);
  }

  /** Forgets what was found since the last operation. */
  drop(): void {
    this.found.length = 0;
  }

  /** Keeps it, and answers what is now in the history in two ways, if anything is. */
  keep(): string | undefined {
    for (const [table, text, kind] of this.found) {
      const before = this.known[table].get(text) ?? kind;
      this.known[table].set(text, kind);
      if (before === kind) continue;
      const what = table === keys ? `map key ${text}` : text;
      const [one, other] = [before, kind].sort();
      return `expected ${what} as ${one} or as ${other}, found both; they would be equal after conversion to JSON`;
    }
    this.drop();
    return undefined;
  }
}
