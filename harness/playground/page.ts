/** The playground as one HTML file that needs no network. */
import { readFileSync } from 'node:fs';
import { documentOf } from '../../reports/page/document.ts';
import { playgroundScript } from '../build/processes.ts';
import { playgroundStyle } from './style.ts';

/** Rejects with HarnessError. */
export async function playgroundPage(): Promise<string> {
  return documentOf({
    title: 'Ordeal playground',
    body: '<div id="playground"></div>\n<noscript>The playground runs a cluster in your browser, so it needs JavaScript.</noscript>',
    style: playgroundStyle,
    ownScript: readFileSync(await playgroundScript(), 'utf8'),
  });
}
