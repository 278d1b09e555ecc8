/** Ordeal's version, from its package.json. */
import { readFileSync } from 'node:fs';

export function release(): string {
  const manifest = readFileSync(new URL('../../package.json', import.meta.url), 'utf8');
  return (JSON.parse(manifest) as { readonly version: string }).version;
}
