/** Unites the statements that nodes, seeds or shards ran. The result does not depend on their order. */
import type { FileStatements, NeverRan } from '../contract/source.ts';

export class StatementTally {
  private readonly files = new Map<string, FileStatements>();

  add(added: FileStatements): void {
    const known = this.files.get(added.file);
    this.files.set(added.file, known === undefined ? added : united(known, added));
  }

  all(): readonly FileStatements[] {
    return [...this.files.values()].sort((a, b) => (a.file < b.file ? -1 : 1));
  }

  neverRan(): readonly NeverRan[] {
    return this.all().map(({ file, lines, ran }) => ({
      file,
      statements: lines.length,
      lines: [...ran.matchAll(/0+/g)].map((gap) => lines.slice(gap.index, gap.index + gap[0].length)),
    }));
  }
}

/** Two scripts may each bundle another part of a file, so statements are matched by their position in it. */
function united(a: FileStatements, b: FileStatements): FileStatements {
  const lines: number[] = [];
  let ran = '';
  let [atA, atB] = [0, 0];
  while (atA < a.lines.length || atB < b.lines.length) {
    const line = Math.min(a.lines[atA] ?? Infinity, b.lines[atB] ?? Infinity);
    const ranInA = a.lines[atA] === line && a.ran[atA++] === '1';
    const ranInB = b.lines[atB] === line && b.ran[atB++] === '1';
    lines.push(line);
    ran += ranInA || ranInB ? '1' : '0';
  }
  return { file: a.file, lines, ran };
}
