/** The links between the pages of a grading pass on the class table's sorting and filter, so the way back restores them. */
import { allOf } from './dom.ts';

const links = allOf<HTMLAnchorElement>('a[href^="submissions/"], .beside-class a');

export function carryClassState(fields: URLSearchParams): void {
  const carried = new URLSearchParams([...fields].filter(([name]) => /^(sort\d+|filter)$/.test(name)));
  for (const link of links) link.search = carried.toString();
}
