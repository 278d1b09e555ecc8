/** The cells of a class list. */

export type Row = readonly string[];

/** Reads a number in any locale. As in Canvas's importer, the last separator is the decimal one. */
export function numberIn(cell: string): number | undefined {
  const [, whole, fraction = '0'] = /^(\d+(?:[.,\s]\d{3})*?)(?:[.,](\d+))?$/.exec(cell.trim()) ?? [];
  return whole === undefined ? undefined : Number(`${whole.replace(/\D/g, '')}.${fraction}`);
}
