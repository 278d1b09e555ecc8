/** The playground as one HTML file that needs no network. */
import { readFileSync } from 'node:fs';
import { documentOf } from '../../reports/page/document.ts';
import { playgroundScript } from '../build/processes.ts';
import type { ByLanguage, Language } from '../contract/language.ts';
import { playgroundStyle } from './style.ts';

const texts: ByLanguage<{ readonly title: string; readonly needsScript: string }> = {
  en: {
    title: 'Ordeal playground',
    needsScript: 'The playground runs a cluster in your browser, so it needs JavaScript.',
  },
  es: {
    title: 'Playground de Ordeal',
    needsScript: 'El playground ejecuta un clúster en tu navegador, así que necesita JavaScript.',
  },
};

/** Without a language, the page opens in the browser's. Rejects with HarnessError. */
export async function playgroundPage(language?: Language): Promise<string> {
  const { title, needsScript } = texts[language ?? 'en'];
  return documentOf({
    title,
    language: language ?? 'en',
    body: `<div id="playground" data-language="${language ?? ''}"></div>\n<noscript>${needsScript}</noscript>`,
    style: playgroundStyle,
    ownScript: readFileSync(await playgroundScript(), 'utf8'),
  });
}
