/**
 * The HTML document around the panels. Its content security policy allows only the page's own style and script, by
 * hash. This blocks network access, and any script that an untrusted value might inject through a gap in the
 * escaping.
 */
import { createHash } from 'node:crypto';
import { style as runStyle } from './style.ts';

export interface DocumentParts {
  readonly title: string;
  /** Markup of the panels, already escaped. */
  readonly body: string;
  /** Data for the script. It is embedded as base64, so no content can close its element. */
  readonly packed?: Uint8Array;
  readonly ownScript?: string;
  readonly language?: string;
  readonly style?: string;
}

export function documentOf(parts: DocumentParts): string {
  const { title, body, packed, ownScript: code, style = runStyle, language = 'en' } = parts;
  const policy = [
    `default-src 'none'`,
    `style-src '${hashOf(style)}'`,
    `script-src ${code === undefined ? `'none'` : `'${hashOf(code)}'`}`,
    `img-src data:`,
    `base-uri 'none'`,
    `form-action 'none'`,
  ].join('; ');
  return [
    '<!DOCTYPE html>',
    `<html lang="${language}">`,
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<meta name="color-scheme" content="light dark">',
    '<meta name="referrer" content="no-referrer">',
    '<link rel="icon" href="data:,">',
    `<title>${escapeText(title)}</title>`,
    `<style>${style}</style>`,
    '</head>',
    '<body>',
    body,
    ...(packed
      ? [
          `<script type="application/octet-stream" id="packed">${Buffer.from(packed).toString('base64')}</script>`,
        ]
      : []),
    ...(code === undefined ? [] : [`<script>${code}</script>`]),
    '</body>',
    '</html>',
    '',
  ].join('\n');
}

function hashOf(text: string): string {
  return `sha256-${createHash('sha256').update(text).digest('base64')}`;
}

function escapeText(text: string): string {
  return text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;');
}
