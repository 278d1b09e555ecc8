/** Copies of the Raft in ./snapshots, each with one edit, and campaigns of them. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SimResult } from '../../../harness/campaign/result.ts';
import { runCommand } from '../../command.ts';

const original = 'test/harness/campaign/snapshots';

/** Returns the folder of the copy, in `parent`. `fields` are added to its manifest. */
export function editedRaft(parent: string, [from, to] = ['', ''], fields: object = {}): string {
  const folder = mkdtempSync(join(parent, 'raft-'));
  const source = readFileSync(join(original, 'node.mjs'), 'utf8');
  assert.ok(source.includes(from), from);
  writeFileSync(join(folder, 'node.mjs'), source.replace(from, to));
  const manifest = JSON.parse(readFileSync(join(original, 'submission.json'), 'utf8')) as object;
  writeFileSync(join(folder, 'submission.json'), JSON.stringify({ ...manifest, ...fields }));
  return folder;
}

/** The exit code and the JSON of `sim` with these flags, or of a command that it has printed. */
export async function sim(flags: string): Promise<SimResult & { readonly code: number | null }> {
  const words = flags.replace(/^.*? sim (-- )?/, '').split(' ');
  const { code, stdout, stderr } = await runCommand(['sim', ...words, '--json']);
  assert.notEqual(stdout, '', stderr);
  return { ...(JSON.parse(stdout) as SimResult), code };
}
