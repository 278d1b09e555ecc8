/** Rewrites the commands and paths in CLI output to match how the user started Ordeal. */
import { spellFor } from '../engine/spelling.ts';

export function spelled(text: string): string {
  return spellFor(process.argv[1] ?? '', text);
}
