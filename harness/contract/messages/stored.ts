/**
 * The one reader of sentences that were stored without their codes: in histories, which are hashed and exported, in the replies
 * of a simulated program, and in earlier gradebooks. It finds their codes so that they can be translated.
 *
 * storedSentences.json is frozen, and does not follow the catalogue. A reworded sentence gets a new row beside its old one.
 */
import { joined, message, phrase, type Phrase } from './index.ts';
import sentences from './storedSentences.json' with { type: 'json' };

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

/** Returns a function that finds the sentences of these groups in text, line by line. Other lines stay as they are. */
export function readerOf(...groups: readonly (keyof typeof sentences)[]): (text: Phrase) => Phrase {
  let patterns: readonly Pattern[] | undefined;
  const read = (text: string): Phrase => {
    // The more words a sentence has of its own, the more specific it is.
    patterns ??= groups
      .flatMap((group) => Object.entries(sentences[group]))
      .map(patternOf)
      .sort((one, other) => other.ownLength - one.ownLength);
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
  readonly code: string;
  readonly expression: RegExp;
  readonly ownLength: number;
}

/** Turns each `<<argument>>` of a sentence into a group. */
function patternOf([sentence, code]: readonly [string, string]): Pattern {
  const parts = sentence.split(/<<(\w+)>>/);
  const source = parts.map((part, at) => {
    if (at % 2 === 0) return part.replace(/[.*+?^$(){}|[\]\\]/g, '\\$&');
    return parts.indexOf(part) < at ? `\\k<${part}>` : `(?<${part}>${shapes[part] ?? '.*?'})`;
  });
  const ownLength = parts.filter((_, at) => at % 2 === 0).join('').length;
  return { code, expression: new RegExp(`^${source.join('')}$`), ownLength };
}

export const storedPhrase = readerOf('history');

const readRefusal = readerOf('refusal');

/** What a guest refused to simulate. It may end with the place in the program, as in `os.fork (at node.py:12)`. */
export function storedRefusal(text: Phrase): Phrase {
  if (typeof text !== 'string' || text.length > lengthMax) return text;
  const [, feature, path = '', line = ''] = /^(.+) \(at (.+):(\d+)\)$/.exec(text) ?? [];
  if (feature === undefined) return readRefusal(text);
  return phrase`${readRefusal(feature)}${message('at-line', { path, line })}`;
}

interface StoredStart {
  readonly namesNode: boolean;
  readonly headline: string;
  readonly output: string;
}

/** What the `problems` of a nemesis event say about a node's start. Earlier releases stored nothing else about it. */
export function storedStart(problems: readonly string[], node: string, isRestart: boolean): StoredStart {
  const own = problems
    .filter((problem) => problem.split('\n', 1)[0]!.split(/\W+/).includes(node))
    // Real processes prefix a problem with its action, and the simulator does not.
    .findLast((problem) => isRestart || problem.startsWith('start: '));
  // The hint comes last, and its continuation lines are indented like the output.
  const [headline = '', ...details] = (own ?? problems.at(-1) ?? '').split('\n  hint: ', 1)[0]!.split('\n');
  const printed = details.filter((line) => line.startsWith('    ') && line !== '    (nothing)');
  return {
    namesNode: own !== undefined,
    headline: headline.replace(/^start: /, ''),
    output: printed.map((line) => line.slice(4)).join('\n'),
  };
}
