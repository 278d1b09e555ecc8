/** Locates Ordeal's own files, in a checkout or an installed package. */
import { fileURLToPath } from 'node:url';

/** Works in the package too, because its bundles are as deep in the tree as this file. */
export function projectFile(path: string): string {
  return fileURLToPath(new URL(`../../${path}`, import.meta.url));
}
