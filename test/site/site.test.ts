import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../e2e/folder.ts';
import { deadLinks } from './deadLinks.ts';
import { sitePages } from './pages.ts';
import { sidebarOf } from './sidebar.ts';

describe('the site', () => {
  const folder = temporaryFolder();

  it('has every page of the manual in its sidebar, once', () => {
    const readme = String(sitePages().get('index.md'));
    const links = sidebarOf(readme).flatMap(({ items }) => items.map(({ link }) => link));
    const pages = readdirSync('harness/docs', { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.md'),
    );
    assert.deepEqual(links.sort(), pages.map((name) => `/manual/${name}`).sort());
  });

  it('has a dead link if a file or anchor is missing, or the link leaves its path', () => {
    const alive = ['/site/', '#aquí', 'index.html#aqu%C3%AD', 'https://example.org/x'];
    const dead = ['other.html', '#there', '/index.html'];
    const links = [...alive, ...dead].map((link) => `<a class="x" href="${link}">x</a>`);
    writeFileSync(join(folder(), 'index.html'), `<h1 id="aquí">x</h1>${links.join('')}`);
    assert.deepEqual(
      deadLinks(folder(), '/site/'),
      dead.map((link) => `index.html: ${link}`),
    );
  });
});
