/** Writes the copy of a simulated node's data into a run folder, with a list of what it lacks. */
import { mkdirSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { visible } from '../../reports/data/text.ts';
import type { DataCopy, DataEntry, OmissionReason } from '../contract/dataCopy.ts';
import { writeAtomically } from '../store/runFolder.ts';

const reasons: Readonly<Record<OmissionReason, string>> = {
  'not-regular': 'not a regular file',
  'too-large': 'over the limit on the size of the copy',
  'too-many': 'some of its entries are over the limit on the number of files',
  unreadable: 'could not be read',
};
const pathLengthMax = 300;

/** `nodeFolder` is `nodes/<id>`. Writes nothing for an empty data folder. */
export function writeDataFolder(nodeFolder: string, copy: DataCopy): void {
  if (copy.every(({ kind, path }) => kind === 'folder' && path === '')) return;
  mkdirSync(nodeFolder, { recursive: true });
  const omissions: string[] = [];
  for (const entry of copy) {
    const problem = writeEntry(join(nodeFolder, 'data'), entry);
    if (problem !== undefined) omissions.push(`data${visible(entry.path, pathLengthMax)}: ${problem}\n`);
  }
  if (omissions.length > 0) writeAtomically(join(nodeFolder, 'data-omitted.txt'), omissions.join(''));
}

/** Returns why the entry is left out, if it is. */
function writeEntry(folder: string, entry: DataEntry): string | undefined {
  if (entry.kind === 'omitted') return reasons[entry.reason];
  // The path may come from the program's own process.
  if (entry.path.split(/[/\\]/).includes('..')) return 'not a path in the folder';
  const path = join(folder, entry.path);
  try {
    if (entry.kind === 'folder') mkdirSync(path);
    else {
      writeFileSync(path, entry.base64, { encoding: 'base64', flag: 'wx' });
      truncateSync(path, entry.size);
    }
    return undefined;
  } catch (error) {
    return `could not be written (${(error as NodeJS.ErrnoException).code})`;
  }
}
