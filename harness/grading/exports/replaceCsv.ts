/** Replaces grades.csv without losing what a teacher has typed into it. */
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { writeAtomically } from '../../store/runFolder.ts';

/**
 * Returns the name under which the old file was kept, unless it is known to be as Ordeal wrote it. Without a
 * checksum, it is kept if it differs from the new one.
 */
export function replaceCsv(out: string, text: string): string | undefined {
  const file = join(out, 'grades.csv');
  const checksumFile = join(out, '.grades.csv.sha256');
  const unedited = [checksumOf(text), orElse(() => readFileSync(checksumFile, 'utf8'), undefined)];
  const mayBeEdited = existsSync(file) && !unedited.includes(checksumOf(readFileSync(file)));
  const kept = mayBeEdited ? unusedName(out) : undefined;
  if (kept !== undefined) copyFileSync(file, join(out, kept));
  writeAtomically(file, text);
  writeAtomically(checksumFile, checksumOf(text));
  return kept;
}

function unusedName(out: string): string {
  for (let number = 1; ; number++) {
    const name = `grades.edited-${number}.csv`;
    if (!existsSync(join(out, name))) return name;
  }
}

function checksumOf(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}
