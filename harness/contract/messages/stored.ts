/**
 * Reads back the few sentences that are kept without their codes. Histories hold only text, since they are hashed and exported,
 * and so do the replies of a simulated program, which is not trusted. Everything else passes its messages on.
 */
import { circumstanceMessages } from './areas/circumstance.ts';
import { guestMessages } from './areas/guest.ts';
import { historyMessages } from './areas/history.ts';
import { storedHostMessages } from './areas/hosts.ts';
import { refusalMessages } from './areas/refusal.ts';
import { startupMessages } from './areas/startup.ts';
import { catalogue } from './catalogue.ts';
import { joined, message, phrase, type Code, type Phrase } from './index.ts';
import type { Entry } from './message.ts';

/** Longer lines are data. */
const lengthMax = 500;

/** What some arguments look like. The others may be any text. */
const shapes: Readonly<Record<string, string>> = {
  node: String.raw`\S+`,
  code: String.raw`-?\d+`,
  lineNumber: String.raw`\d+`,
  bytes: String.raw`\d+`,
  status: String.raw`\d{3}`,
  signal: String.raw`\w+`,
  first: String.raw`\w+`,
  second: String.raw`\w+`,
  ms: String.raw`[\d.]+`,
  advice: String.raw`(?:\. .*)?`,
};

/** Arguments that may be sentences too. */
const nested: ReadonlySet<string> = new Set([
  'what',
  'why',
  'where',
  'hint',
  'cause',
  'messages',
  'operations',
]);

/** Returns a function that finds these messages in text, line by line. Other lines stay as they are. */
export function readerOf(codes: readonly Code[]): (text: Phrase) => Phrase {
  let patterns: readonly Pattern[] | undefined;
  const read = (text: string): Phrase => {
    // The more words a sentence has of its own, the more specific it is.
    patterns ??= codes.map(patternOf).sort((one, other) => other.ownLength - one.ownLength);
    for (const { code, expression } of patterns) {
      const found = expression.exec(text);
      if (found === null) continue;
      const args = Object.entries(found.groups ?? {}).map(
        ([name, value]) => [name, nested.has(name) ? read(value) : value] as const,
      );
      return { code, args: Object.fromEntries(args), text };
    }
    return text;
  };
  return (text) => (typeof text === 'string' ? joined(linesIn(text, read), '\n') : text);
}

/** What is indented under a `last-output` line is a program's own output. */
function linesIn(text: string, read: (sentence: string) => Phrase): readonly Phrase[] {
  let outputDepth = Infinity;
  return text.split('\n').map((line) => {
    const sentence = line.trimStart();
    const depth = line.length - sentence.length;
    if (line.length > lengthMax || (depth > outputDepth && sentence !== '(nothing)')) return line;
    outputDepth = sentence.startsWith('last lines ') ? depth : Infinity;
    return phrase`${line.slice(0, depth)}${read(sentence)}`;
  });
}

interface Pattern {
  readonly code: Code;
  readonly expression: RegExp;
  readonly ownLength: number;
}

/** Renders the English with a mark around the name of each argument, and turns those names into groups. */
function patternOf(code: Code): Pattern {
  const marks = new Proxy({}, { get: (_, name) => `\0${String(name)}\0` });
  const parts = (catalogue[code] as Entry<unknown>).en(marks).split('\0');
  const source = parts.map((part, at) => {
    if (at % 2 === 0) return part.replace(/[.*+?^$(){}|[\]\\]/g, '\\$&');
    return parts.indexOf(part) < at ? `\\k<${part}>` : `(?<${part}>${shapes[part] ?? '.*?'})`;
  });
  const ownLength = parts.filter((_, at) => at % 2 === 0).join('').length;
  return { code, expression: new RegExp(`^${source.join('')}$`), ownLength };
}

/** A history has the whole description of a failed restart. */
export const storedCodes = Object.keys({
  ...historyMessages,
  ...storedHostMessages,
  ...guestMessages,
  ...circumstanceMessages,
  ...startupMessages,
}) as readonly Code[];

export const storedPhrase = readerOf(storedCodes);

export const refusalCodes = Object.keys(refusalMessages) as readonly Code[];

const readRefusal = readerOf(refusalCodes);

/** What a guest refused to simulate. It may end with the place in the program, as in `os.fork (at node.py:12)`. */
export function storedRefusal(text: Phrase): Phrase {
  if (typeof text !== 'string' || text.length > lengthMax) return text;
  const [, feature, path = '', line = ''] = /^(.+) \(at (.+):(\d+)\)$/.exec(text) ?? [];
  if (feature === undefined) return readRefusal(text);
  return phrase`${readRefusal(feature)}${message('at-line', { path, line })}`;
}
