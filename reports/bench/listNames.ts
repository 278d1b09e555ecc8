/** Names subjects in a sentence. */
import { listed } from '../data/format.ts';
import type { SubjectView } from './view.ts';

/** A longer list is not read. */
const namesMax = 12;

export function listNames(subjects: readonly Pick<SubjectView, 'name'>[]): string {
  const names = subjects.map(({ name }) => name);
  return listed(names.length <= namesMax ? names : [...names.slice(0, 3), `${names.length - 3} more`]);
}
