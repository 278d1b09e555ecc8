/** The language of the page that is being rendered. Each component keeps its words in a table beside it. */
import { createContext, type Context } from 'preact';
import { useContext } from 'preact/hooks';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';

export const PageLanguage: Context<Language> = createContext<Language>('en');

export function useLanguage(): Language {
  return useContext(PageLanguage);
}

export function useWords<Words>(texts: ByLanguage<Words>): Words {
  return texts[useLanguage()];
}
