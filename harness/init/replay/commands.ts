/** Finds the key and the value in the client's commands, so that they can run with others. Pure. */
import type { Call, Calls, Entry, Part } from '../../contract/replay.ts';
import { fixedTime, wordsIn } from './templates.ts';

/** A word, or an escape of printf that must not join the word after it. */
const token = /(\\[rnt]|\w+(?:[.-]\w+)*)/;

/**
 * Likeliest first. The value is a word of one command that the client `printed`, and that a later command lacks. The key is a word
 * of both, usually near the end. Those in the bytes that it `sent` come first.
 */
export function commandCalls(
  lines: readonly string[],
  printed: string,
  sent: string,
): readonly (readonly [Entry, Calls])[] {
  // As in `./kv put a 7; ./kv get a`.
  const commands = lines.length === 1 ? lines[0]!.split(/; | && (?=[^&]*$)/) : lines;
  const wordsOf = (command: string): string[] => wordsIn(command.replaceAll(/\\[rnt]/g, ' ')).toReversed();
  const rank = (word: string): number => (sent.includes(word) ? word.length : 0);
  return commands.flatMap((write, at) =>
    commands.slice(at + 1).flatMap((read) => {
      const [written, asked] = [wordsOf(write), wordsOf(read)];
      const values = written.filter((word) => !asked.includes(word) && wordsIn(printed).includes(word));
      const shared = asked.filter((word) => written.includes(word));
      const keys = shared.toSorted((one, other) => Math.min(3, rank(other)) - Math.min(3, rank(one)));
      const entries = keys.flatMap((key) => values.slice(0, 2).map((value) => ({ key, value })));
      if (fixedTime.test(write)) return [];
      return entries.map(
        (entry) => [entry, { write: callOf(write, entry), read: callOf(read, entry) }] as const,
      );
    }),
  );
}

function callOf(command: string, { key, value }: Entry): Call {
  const request: Part[] = [];
  let bytes = '';
  for (const piece of command.split(token)) {
    const isField = piece === key || piece === value;
    if (isField) request.push({ kind: 'bytes', bytes }, { kind: piece === key ? 'key' : 'value' });
    bytes = isField ? '' : bytes + piece;
  }
  return { opening: [], request: [...request, { kind: 'bytes', bytes }], halfCloses: false };
}
