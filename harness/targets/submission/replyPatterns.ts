/** Reads the patterns of replies from the text of an adapter that has a table of them. Pure. */
import { replyKinds, type ReplyPatterns } from '../../contract/apiProfile.ts';

const regexLiteral = /\/(\^(?:\\.|[^/\\\n])*)\//g;

/** Undefined unless the text has a table `replies`. A user may have edited or reformatted it. */
export function replyPatternsIn(file: string, text: string): ReplyPatterns | undefined {
  const lines = text.split('\n');
  const start = lines.findIndex((line) => line.startsWith('const replies = {'));
  if (start < 0) return undefined;
  const lists: { kind: (typeof replyKinds)[number]; line: number; sources: string[] }[] = [];
  for (let at = start + 1; at < lines.length && !lines[at]!.startsWith('}'); at++) {
    const line = lines[at]!.trim();
    if (line.startsWith('//')) continue;
    const kind = replyKinds.find((name) => line.startsWith(`${name}:`));
    if (kind !== undefined) lists.push({ kind, line: at + 1, sources: [] });
    for (const [, source] of line.matchAll(regexLiteral)) lists.at(-1)?.sources.push(source!);
  }
  return { file, lists };
}
