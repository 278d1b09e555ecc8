/**
 * Translates what commander prints. It takes and makes plain English strings, so these are looked up by their text, as in
 * gettext. In a key, `{}` stands for names or numbers, and `{text}` for a text that is translated in turn. The translation
 * has a `{}` for each, in the same order. The first key that fits is used.
 */
import type { Command } from 'commander';
import type { ByLanguage, Language } from '../../contract/language.ts';
import { descriptionsEs } from './descriptionsEs.ts';
import { notesEs } from './notesEs.ts';

const tables: ByLanguage<Readonly<Record<string, string>>> = {
  en: {},
  es: { ...descriptionsEs, ...notesEs },
};

const placeholder = /\{(?:text)?\}/g;

/** Is told of each text that stays as it is. */
type OnMissing = (text: string) => void;

export function translated(text: string, language: Language, onMissing?: OnMissing): string {
  const table = tables[language];
  if (Object.hasOwn(table, text)) return table[text]!;
  for (const [key, translation] of Object.entries(table)) {
    const placeholders = key.match(placeholder);
    const found = placeholders && patternOf(key).exec(text);
    if (!found) continue;
    const values = found
      .slice(1)
      .map((value, at) => (placeholders[at] === '{}' ? value : translated(value, language, onMissing)));
    return translation.replaceAll('{}', () => values.shift()!);
  }
  onMissing?.(text);
  return text;
}

function patternOf(key: string): RegExp {
  const literals = key.split(placeholder).map((literal) => RegExp.escape(literal));
  return new RegExp(`^${literals.join('(.*)')}$`);
}

/** Keeps the layout. A paragraph without an entry is translated line by line, and column by column. */
export function translatedPage(page: string, language: Language, onMissing?: OnMissing): string {
  return page.replaceAll(/.+(\n.+)*/g, (paragraph) => {
    if (Object.hasOwn(tables[language], paragraph)) return translated(paragraph, language);
    return paragraph.replaceAll(/\S+( \S+)*/g, (cell) => translated(cell, language, onMissing));
  });
}

/** Changes each heading and description of a command's help, before commander aligns and wraps them. */
export function rewriteHelp(command: Command, rewrite: (text: string) => string): void {
  const term = (text: string): string => (['[options]', '[command]'].includes(text) ? rewrite(text) : text);
  command.configureHelp({
    styleTitle: rewrite,
    styleDescriptionText: rewrite,
    styleOptionText: term,
    styleSubcommandText: term,
  });
}
