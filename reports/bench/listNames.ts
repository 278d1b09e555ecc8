/** Names subjects in a sentence. */
import { listed } from '../data/format.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { SubjectView } from './view.ts';
import { pageWords } from './words/page.ts';

/** A longer list is not read. */
const namesMax = 12;

export function listNames(subjects: readonly Pick<SubjectView, 'name'>[], language: Language): string {
  const names = subjects.map(({ name }) => name);
  return listed(
    names.length <= namesMax ? names : [...names.slice(0, 3), pageWords[language].more(names.length - 3)],
    language,
  );
}
