/** Every text that a command prints passes through here. */
import { spellFor } from '../engine/spelling.ts';

export function spelled(text: string): string {
  return spellFor(process.argv[1] ?? '', text);
}
