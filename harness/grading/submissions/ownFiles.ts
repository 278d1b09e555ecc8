/** Lists and reads the files that a student wrote. Links are never followed. */
import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { textOf } from '../../text/encoding.ts';

/** Folders that hold other people's code, or no code. */
const foreignFolder = /^(\..*|node_modules|site-packages|dist-packages|__MACOSX)$/;
const filesMax = 20_000;
const fileBytesMax = 2 ** 20;

/** Paths relative to `folder`, the outermost first. Virtual environments and installed packages are left out. */
export function ownFilesIn(folder: string): readonly string[] {
  const folders = [''];
  const files: string[] = [];
  for (const parent of folders) {
    const entries = orElse(() => readdirSync(join(folder, parent), { withFileTypes: true }), []);
    const isEnvironment = parent !== '' && entries.some(({ name }) => name === 'pyvenv.cfg');
    if (isEnvironment || files.length > filesMax) continue;
    for (const entry of entries) {
      if (!entry.isDirectory()) files.push(join(parent, entry.name));
      else if (!foreignFolder.test(entry.name)) folders.push(join(parent, entry.name));
    }
  }
  return files;
}

/** Empty for a link, a huge file, or one that cannot be read. */
export function ownText(folder: string, file: string): string {
  return orElse(() => {
    const found = lstatSync(join(folder, file));
    return found.isFile() && found.size <= fileBytesMax ? textOf(readFileSync(join(folder, file))) : '';
  }, '');
}
