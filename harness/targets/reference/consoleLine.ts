/** Parses the console commands of `ordeal cluster`, one per line. */
import { nodeId, type NodeId } from '../../base/ids.ts';
import { closest } from '../../base/closest.ts';
import type { Json } from '../../base/json.ts';
import { orElse } from '../../base/orElse.ts';
import type { LinkRule } from '../../contract/runtime.ts';
import type { Action } from '../../contract/action.ts';

export type ConsoleCommand =
  /** `at`: the target node. If it is null, the request goes to the leader, or to a proxy if `asClient` is set. */
  | { readonly kind: 'ask'; readonly action: Action; readonly at: NodeId | null; readonly asClient?: true }
  | Prompt
  | { readonly kind: 'kill' | 'stop' | 'start' | 'pause' | 'resume'; readonly node: NodeId }
  | { readonly kind: 'remove' | 'transfer'; readonly node: NodeId }
  | {
      readonly kind: 'cut';
      readonly left: readonly NodeId[];
      readonly right: readonly NodeId[];
      readonly mode: LinkRule['mode'];
      readonly oneWay: boolean;
    }
  | { readonly kind: 'heal' | 'add' | 'status' | 'help' | 'nothing' }
  | { readonly kind: 'quit' }
  | { readonly kind: 'problem'; readonly why: string };

/** An incomplete command; the next line supplies the missing argument. */
export interface Prompt {
  readonly kind: 'prompt';
  readonly choice: MenuChoice;
  readonly words: readonly string[];
  readonly missing: string;
}

/** The two-item menu that course clients use. */
type MenuChoice = 'write' | 'read';
const menuWords: Readonly<Record<MenuChoice, readonly string[]>> = { write: ['key', 'value'], read: ['key'] };

type Need = Action['kind'] | 'membership';

interface Verb {
  readonly usage: string;
  readonly meaning: string;
  /** What the model must support. */
  readonly needs?: Need;
  /** Returns null if the arguments do not match the usage. */
  parse(words: readonly string[]): ConsoleCommand | null;
}

/** The key for models with named counters. */
const counterKey = 'counter';

const cutModes = ['hold', 'drop', 'reset', 'refuse'] as const;

const verbs: Readonly<Record<string, Verb>> = {
  1: {
    usage: '1 [KEY VALUE]',
    meaning: 'write as a client would (through a proxy, if there is one); prompts for missing arguments',
    needs: 'write',
    parse: (words) => menuCommand('write', words),
  },
  2: {
    usage: '2 [KEY]',
    meaning: 'read as a client would',
    needs: 'read',
    parse: (words) => menuCommand('read', words),
  },
  read: {
    usage: 'read KEY [@NODE]',
    meaning: 'read a key from the leader, or from NODE',
    needs: 'read',
    parse: (words) => requestCommand(words, 1, ([key = '']) => ({ kind: 'read', key })),
  },
  write: {
    usage: 'write KEY VALUE [@NODE]',
    meaning: 'write a key; VALUE is JSON or plain text',
    needs: 'write',
    parse: (words) =>
      requestCommand(words, 2, ([key = '', value = '']) => ({
        kind: 'write',
        key,
        value: parseValue(value),
      })),
  },
  cas: {
    usage: 'cas KEY FROM TO [@NODE]',
    meaning: 'compare-and-set',
    needs: 'cas',
    parse: (words) =>
      requestCommand(words, 3, ([key = '', from = '', to = '']) => ({
        kind: 'cas',
        key,
        from: parseValue(from),
        to: parseValue(to),
      })),
  },
  append: {
    usage: 'append KEY VALUE [@NODE]',
    meaning: 'append to a list',
    needs: 'txn',
    parse: (words) =>
      requestCommand(words, 2, ([key = '', value = '']) => ({
        kind: 'txn',
        txn: [['append', key, parseValue(value)]],
      })),
  },
  delete: {
    usage: 'delete KEY [@NODE]',
    meaning: 'delete a key',
    needs: 'delete',
    parse: (words) => requestCommand(words, 1, ([key = '']) => ({ kind: 'delete', key })),
  },
  increment: {
    usage: 'increment AMOUNT [@NODE]',
    meaning: 'add to the counter; a negative amount subtracts',
    needs: 'increment',
    parse: (words) => {
      const amount = Number(words[0]);
      if (!Number.isSafeInteger(amount)) return null;
      return requestCommand(words, 1, () => ({ kind: 'increment', key: counterKey, amount }));
    },
  },
  count: {
    usage: 'count [@NODE]',
    meaning: 'read the counter',
    needs: 'increment',
    parse: (words) => requestCommand(words, 0, () => ({ kind: 'count', key: counterKey })),
  },
  kill: { usage: 'kill NODE', meaning: 'send SIGKILL', parse: onNode('kill') },
  stop: { usage: 'stop NODE', meaning: 'send SIGTERM, then SIGKILL', parse: onNode('stop') },
  start: { usage: 'start NODE', meaning: 'restart a node with its data', parse: onNode('start') },
  pause: { usage: 'pause NODE', meaning: 'send SIGSTOP', parse: onNode('pause') },
  resume: { usage: 'resume NODE', meaning: 'send SIGCONT', parse: onNode('resume') },
  cut: {
    usage: 'cut NODES NODES [hold|drop|reset|refuse] [oneway]',
    meaning: 'partition two groups (cut 1 2,3); oneway blocks only traffic from the first to the second',
    parse: parseCut,
  },
  heal: { usage: 'heal', meaning: 'remove all partitions', parse: withoutArguments('heal') },
  add: {
    usage: 'add',
    meaning: 'start a new node and add it to the cluster',
    needs: 'membership',
    parse: withoutArguments('add'),
  },
  remove: {
    usage: 'remove NODE',
    meaning: 'remove a node from the cluster',
    needs: 'membership',
    parse: onNode('remove'),
  },
  transfer: {
    usage: 'transfer NODE',
    meaning: 'transfer leadership to a node',
    needs: 'membership',
    parse: onNode('transfer'),
  },
  status: {
    usage: 'status',
    meaning: "show each node's state and leader, and the cut links",
    parse: withoutArguments('status'),
  },
  help: { usage: 'help', meaning: 'show this list', parse: withoutArguments('help') },
  quit: {
    usage: 'quit',
    meaning: 'stop the cluster (or press Ctrl-D or Ctrl-C)',
    parse: withoutArguments('quit'),
  },
};

/** The commands that a model supports, or all. */
export function helpText(supports: (need: Need) => boolean = () => true): string {
  return Object.values(verbs)
    .filter(({ needs }) => needs === undefined || supports(needs))
    .map(
      ({ usage, meaning }) =>
        `  ${usage.length < 28 ? usage.padEnd(28) : `${usage}\n${' '.repeat(30)}`}${meaning}`,
    )
    .join('\n');
}

/** Familiar names from the HTTP routes and from shells. */
const synonyms = new Map([
  ['get', 'read'],
  ['put', 'write'],
  ['set', 'write'],
  ['partition', 'cut'],
  ['exit', 'quit'],
]);

export function parseLine(line: string): ConsoleCommand {
  const [typed = '', ...words] = line.trim().split(/\s+/);
  if (typed === '') return { kind: 'nothing' };
  const lower = typed.toLowerCase();
  const name = synonyms.get(lower) ?? lower;
  const verb = Object.hasOwn(verbs, name) ? verbs[name] : undefined;
  if (verb !== undefined) return verb.parse(words) ?? { kind: 'problem', why: `expected: ${verb.usage}` };
  const suggestion = closest(name, Object.keys(verbs));
  const hint = suggestion === null ? '' : ` Did you mean '${suggestion}'?`;
  return { kind: 'problem', why: `unknown command '${typed}'.${hint} 'help' lists the commands.` };
}

/** Adds a line to an incomplete command. An empty line cancels it. */
export function continuePrompt({ choice, words }: Prompt, line: string): ConsoleCommand {
  const word = line.trim();
  return (word === '' ? null : menuCommand(choice, [...words, word])) ?? { kind: 'nothing' };
}

function menuCommand(choice: MenuChoice, words: readonly string[]): ConsoleCommand | null {
  const needed = menuWords[choice];
  const missing = needed[words.length];
  if (missing !== undefined) return { kind: 'prompt', choice, words, missing };
  if (words.length > needed.length) return null;
  const [key = '', value = ''] = words;
  const action: Action =
    choice === 'write' ? { kind: 'write', key, value: parseValue(value) } : { kind: 'read', key };
  return { kind: 'ask', action, at: null, asClient: true };
}

function requestCommand(
  words: readonly string[],
  count: number,
  toAction: (words: readonly string[]) => Action,
): ConsoleCommand | null {
  const last = words.at(-1);
  const at = last?.startsWith('@') === true && words.length === count + 1 ? parseNode(last.slice(1)) : null;
  if (words.length !== count + (at === null ? 0 : 1)) return null;
  return { kind: 'ask', action: toAction(words), at };
}

function onNode(kind: 'kill' | 'stop' | 'start' | 'pause' | 'resume' | 'remove' | 'transfer'): Verb['parse'] {
  return ([word = '', ...more]) => {
    const node = parseNode(word);
    return node === null || more.length > 0 ? null : { kind, node };
  };
}

function withoutArguments(kind: 'heal' | 'add' | 'status' | 'help' | 'quit'): Verb['parse'] {
  return (words) => (words.length > 0 ? null : { kind });
}

function parseCut([first = '', second = '', ...more]: readonly string[]): ConsoleCommand | null {
  const left = parseNodes(first);
  const right = parseNodes(second);
  const modes = cutModes.filter((mode) => more.includes(mode));
  const isKnown = more.every((word) => word === 'oneway' || cutModes.some((mode) => mode === word));
  if (left === null || right === null || modes.length > 1 || !isKnown) return null;
  if (left.some((node) => right.includes(node))) return null;
  return { kind: 'cut', left, right, mode: modes[0] ?? 'hold', oneWay: more.includes('oneway') };
}

function parseNodes(text: string): NodeId[] | null {
  const nodes = text.split(',').map(parseNode);
  return nodes.includes(null) ? null : nodes.filter((node) => node !== null);
}

/** `2` or `n2`. */
function parseNode(text: string): NodeId | null {
  const number = /^n?([1-9]\d*)$/.exec(text)?.[1];
  return number === undefined ? null : nodeId(Number(number));
}

function parseValue(text: string): Json {
  return orElse(() => JSON.parse(text) as Json, text);
}
