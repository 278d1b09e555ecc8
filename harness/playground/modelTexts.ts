/** Describes a model, its options and its planted bugs. What has no translation yet keeps the model's own English. */
import type { ByLanguage, Language } from '../contract/language.ts';
import type { BugSpec, OptionSpec } from '../contract/system.ts';
import { modelsEs } from './modelsEs.ts';

interface ModelTexts {
  readonly summary: string;
  option(option: OptionSpec): string;
  bug(bug: BugSpec): string;
}

const translations: ByLanguage<typeof modelsEs> = { en: {}, es: modelsEs };

export function modelTexts(
  model: { readonly name: string; readonly summary: string },
  language: Language,
): ModelTexts {
  const translated = translations[language][model.name];
  return {
    summary: translated?.summary ?? model.summary,
    option: ({ name, meaning }) => translated?.options[name] ?? meaning,
    bug: ({ name, mistake, revealedBy }) => translated?.bugs[name] ?? `${mistake}; ${revealedBy}`,
  };
}
