/**
 * The page around the panels. Its content security policy allows nothing but the page's own style and script, both by
 * hash: no network, and no script that a value could smuggle in past the escaping.
 */
import { createHash } from 'node:crypto';
import type { Columns } from '../data/columns.ts';
import { script } from './script.ts';
import { style as runStyle } from './style.ts';

export interface DocumentParts {
  readonly title: string;
  /** Markup of the panels, already escaped. */
  readonly body: string;
  /** What the script draws; a page without them has no script, unless it brings one. */
  readonly columns?: Columns;
  readonly ownScript?: string;
  readonly language?: string;
  readonly style?: string;
}

export function documentOf(parts: DocumentParts): string {
  const { title, body, columns, style = runStyle, language = 'en' } = parts;
  const code = columns ? script : parts.ownScript;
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
    ...(columns ? tablesOf(columns) : []),
    ...(code === undefined ? [] : [`<script>${code}</script>`]),
    '</body>',
    '</html>',
    '',
  ].join('\n');
}

function tablesOf({ bytes, ...tables }: Columns): string[] {
  return [
    `<script type="application/json" id="tables">${embeddedJson(tables)}</script>`,
    `<script type="application/octet-stream" id="columns">${Buffer.from(bytes).toString('base64')}</script>`,
  ];
}

/** JSON that cannot end the element it stands in, nor open a comment in it. */
export function embeddedJson(value: unknown): string {
  return JSON.stringify(value)
    .replace(/</g, '\\u003c')
    .replace(/\u2028/g, '\\u2028')
    .replace(/\u2029/g, '\\u2029');
}

function hashOf(text: string): string {
  return `sha256-${createHash('sha256').update(text).digest('base64')}`;
}

function escapeText(text: string): string {
  return text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;');
}
