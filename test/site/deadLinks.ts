/** Checks the links of a built site. The generator's own check covers neither anchors nor the navigation. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const origin = 'https://site.invalid';

/** Each link or image whose file or anchor is missing. `base` is the site's path on its host, with both slashes. */
export function deadLinks(folder: string, base: string): readonly string[] {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const pages = new Map(
    files.filter((file) => file.endsWith('.html')).map((file) => [file, markupOf(join(folder, file))]),
  );
  const isDead = (url: URL): boolean => {
    if (url.origin !== origin) return false;
    if (!url.pathname.startsWith(base)) return true;
    const file = decodeURIComponent(url.pathname.replace(/\/$/, '/index.html').slice(base.length));
    if (url.hash === '') return !existsSync(join(folder, file));
    return pages.get(file)?.includes(` id="${decodeURIComponent(url.hash.slice(1))}"`) !== true;
  };
  return [...pages].flatMap(([page, html]) =>
    [...html.matchAll(/<(?:a|img|link)\b[^>]*? (?:href|src)="([^"]*)"/g)]
      .filter(([, link = '']) => isDead(new URL(link, `${origin}${base}${page}`)))
      .map(([, link]) => `${page}: ${link}`),
  );
}

function markupOf(file: string): string {
  return readFileSync(file, 'utf8').replaceAll(/<script\b[^]*?<\/script>/g, '');
}
