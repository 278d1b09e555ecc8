/** VitePress's settings for the published manual. `npm run site` writes the pages first. */
import { readFileSync } from 'node:fs';
import { anchorOf } from '../../../test/site/markdown.ts';
import { sidebarOf } from '../../../test/site/sidebar.ts';

/** The site's path on its host, such as `/ordeal/`. */
const base = `${process.env['ORDEAL_SITE_PATH'] ?? ''}/`;

/** Shared links to the playground may point at the site's root. */
const forwardPlaygroundLinks = `if (/^#(lesson|session|lang)=/.test(location.hash))
  location.replace(${JSON.stringify(`${base}playground.html`)} + location.hash);`;

interface Page {
  readonly relativePath: string;
}

/** The parts of markdown-it that are used here. */
interface Markdown {
  readonly renderer: {
    readonly rules: { fence: (...args: [unknown, number, unknown, Page, unknown]) => string };
  };
  readonly utils: { escapeHtml(text: string): string };
  render(text: string, page: Page): string;
}

const isSource = ({ relativePath }: Page): boolean => relativePath.startsWith('source/');

/** Hands a highlighted source file to Vue as one string. As a template, its thousands of elements take long to compile. */
function passSourcesWhole({ renderer, utils }: Markdown): void {
  const { fence } = renderer.rules;
  renderer.rules.fence = (tokens, index, options, page, self) => {
    const html = fence(tokens, index, options, page, self);
    return isSource(page) ? `<div v-html="${utils.escapeHtml(JSON.stringify(html))}"></div>` : html;
  };
}

/** Source files are not searched, and the examples of a page need no highlighting for that. */
function searchedHtml(text: string, page: Page, markdown: Markdown): string {
  return isSource(page) ? '' : markdown.render(text.replaceAll(/^```\w+$/gm, '```'), page);
}

/** The server's bundle only renders the pages once, so its size does not matter. */
const withoutServerTreeShaking = {
  name: 'without-server-tree-shaking',
  config: (_: unknown, { isSsrBuild }: { readonly isSsrBuild?: boolean }): object =>
    isSsrBuild === true ? { build: { rollupOptions: { treeshake: false } } } : {},
};

export default {
  title: 'Ordeal',
  description: 'Consistency tests and benchmarks for distributed systems',
  base,
  srcDir: 'pages',
  outDir: 'dist',
  head: [
    ['link', { rel: 'icon', href: 'data:,' }],
    ['script', {}, forwardPlaygroundLinks],
    // Keeps a line from breaking between a flag and its dashes.
    ['style', {}, '.vp-doc :is(p, li, td) > code { display: inline-block; line-height: 1.3 }'],
  ],
  // The pages are written for GitHub, where braces and angle brackets are text.
  markdown: {
    html: false,
    linkify: false,
    attrs: { disable: true },
    anchor: { slugify: anchorOf },
    config: passSourcesWhole,
  },
  vite: { plugins: [withoutServerTreeShaking] },
  transformHtml: (html: string, file: string): string =>
    file.endsWith('.es.html') ? html.replace('lang="en-US"', 'lang="es"') : html,
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/#manual' },
      { text: 'Playground', link: '/playground.html', target: '_self' },
    ],
    sidebar: sidebarOf(readFileSync('pages/index.md', 'utf8')),
    outline: [2, 3],
    search: { provider: 'local', options: { detailedView: true, _render: searchedHtml } },
  },
};
