/** A spec's state in the page's language. Only locks have words in theirs; a stored string is quoted, and so never matches. */
import type { Language } from '../../harness/contract/language.ts';
import { phraseIn } from '../../harness/contract/messages/index.ts';
import { readerOf } from '../../harness/contract/messages/stored.ts';

const read = readerOf('lockState');

export function stateText(state: string, language: Language): string {
  if (language === 'en') return state;
  const [holder = '', token = ''] = state.split(/(?=, token \d+$)/);
  return phraseIn(read(holder), language) + token;
}
