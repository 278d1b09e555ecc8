/** Makes messages and puts them together. It does not load the whole catalogue. */
import { generalMessages } from './areas/general.ts';
import {
  inEnglish,
  isMessage,
  isPhrase,
  type Argument,
  type Entry,
  type Message,
  type Phrase,
} from './message.ts';

type Entries = Readonly<Record<string, Entry<never>>>;
/** A message may stand wherever an entry takes any string. */
type Given<T> = string extends T ? T | Message : T extends readonly string[] ? readonly Phrase[] : T;
/** An entry without arguments is given none. */
type GivenArgs<Args> = string extends keyof Args
  ? []
  : [args: { readonly [Name in keyof Args]: Given<Args[Name]> }];
type Maker<All extends Entries> = <Code extends keyof All & string>(
  code: Code,
  ...args: GivenArgs<Parameters<All[Code]['en']>[0]>
) => Message;

/** The function that makes the messages of these entries. */
export function makerOf<All extends Entries>(entries: All): Maker<All> {
  return (code, ...[given]) => {
    const args = (given ?? {}) as Message['args'];
    return { code, args, text: (entries[code] as Entry<unknown>).en(mapPhrases(args, inEnglish)) };
  };
}

const message = makerOf(generalMessages);

export function joined(parts: readonly Phrase[], separator: string): Phrase {
  if (parts.length === 1) return parts[0]!;
  return parts.some(isMessage)
    ? message('joined', { parts, separator })
    : parts.map(inEnglish).join(separator);
}

/** A template tag that puts phrases together. The template itself holds only punctuation and names. */
export function phrase(template: TemplateStringsArray, ...values: readonly Phrase[]): Phrase {
  const parts = template.flatMap((text, at) => [text, values[at] ?? '']).filter((part) => part !== '');
  return joined(parts, '');
}

/** `a, b and c`. A long list is cut. */
export function listOf(items: readonly Phrase[], conjunction: 'and' | 'or', max = 6): Phrase {
  if (items.length > max)
    return message('long-list', { shown: joined(items.slice(0, max), ', '), count: items.length });
  if (items.length < 2) return items[0] ?? '';
  return message(conjunction, { parts: [joined(items.slice(0, -1), ', '), items.at(-1)!] });
}

/** Changes the names and quotations in a phrase, for example to shorten paths. */
export function rewritten(phrase: Phrase, change: (text: string) => string): Phrase {
  if (typeof phrase === 'string') return change(phrase);
  const args = mapPhrases(phrase.args, (inner) => rewritten(inner, change));
  return { code: phrase.code, args, text: change(phrase.text) };
}

/** What a phrase names and quotes, without the words of any template. Each argument starts a line. */
export function quotationsIn(phrase: Phrase): string {
  if (typeof phrase === 'string') return phrase;
  const { code, args } = phrase;
  const quoted = Object.values(args).flat().filter(isPhrase);
  if (code !== 'joined') return quoted.map(quotationsIn).join('\n');
  return (args['parts'] as readonly Phrase[]).map(quotationsIn).join(args['separator'] as string);
}

/** The messages that a phrase is made of, outermost first. */
export function messagesIn(phrase: Phrase): readonly Message[] {
  if (typeof phrase === 'string') return [];
  return [phrase, ...Object.values(phrase.args).flat().filter(isMessage).flatMap(messagesIn)];
}

export function mapPhrases(args: Message['args'], change: (phrase: Phrase) => Phrase): Message['args'] {
  const changed = (argument: Argument): Argument => {
    if (Array.isArray(argument)) return argument.map(change);
    return isPhrase(argument) ? change(argument) : argument;
  };
  return Object.fromEntries(Object.entries(args).map(([name, value]) => [name, changed(value)]));
}
