/**
 * Messages name commands and files as they are typed in a checkout: `npm run check -- runs/latest`. This module
 * rewrites them for a user who started Ordeal another way, such as `npx --no-install ordeal check`.
 *
 * The name `ordeal` on npm is not ours, and plain npx would download it where Ordeal is not installed. The shorter `--no` prevents
 * that too, but makes npx take a flag such as `--version` for its own.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/** Compiled code is at the same depth in the package as this file is in a checkout. */
const root = fileURLToPath(new URL('../../', import.meta.url));
const isInstalled = !existsSync(join(root, 'harness/engine/spelling.ts'));

/**
 * `program` is the script that the user ran: harness/cli/start.js, or npm's link to it. pnpm creates no link, which
 * is why `isPackage` is needed too.
 */
export function spellFor(
  program: string,
  text: string,
  { folder = process.cwd(), isPackage = isInstalled } = {},
): string {
  const link = 'ordeal';
  const isGlobal = basename(program) === link && basename(dirname(program)) !== '.bin';
  const commands =
    isPackage || basename(program) === link
      ? text.replace(
          /npm run (?:-s )?([\w:]+)(?: --(?![\w-]))?/g,
          (_, name: string) => `${isGlobal ? link : `npx --no-install ${link}`} ${name.replace(':', '-')}`,
        )
      : text;
  return commands.replace(
    /(?<![\w./-])(harness\/[\w/-]+\.md|nodes\/host\/kv\.proto|test\/submissions)\b/g,
    (path) => relative(folder, join(root, path)),
  );
}
