/** Places in a program as text, for the report and the terminal. */
import type { Language } from '../../harness/contract/language.ts';
import type { Place, SendSite } from '../../harness/contract/source.ts';
import { visible } from '../data/text.ts';
import { sourceWords } from './words.ts';

/** `node.py:12 (put)` */
export function placeText({ file, line, name }: Place): string {
  return `${visible(file, 80)}:${line}${name === '' || name.startsWith('<') ? '' : ` (${visible(name, 40)})`}`;
}

/** Whether one file produced the message and others only sent it, as a web framework does. Then `before` is shown first. */
export function isRelayed({ calls, before: [last] }: SendSite): boolean {
  return last !== undefined && calls.every(({ file }) => file !== last.file);
}

/** `at node.py:5 (reply) ← node.py:40 (do_GET), after node.py:9 (get)` */
export function siteText({ calls, before }: SendSite, placesMax: number, language: Language = 'en'): string {
  const words = sourceWords[language];
  const listed = (places: readonly Place[], separator: string): string =>
    [...places.slice(0, placesMax).map(placeText), ...(places.length > placesMax ? ['…'] : [])].join(
      separator,
    );
  // A callback has the name of the function around it, which would fill the list.
  const callers = calls.filter(
    ({ file, name }, at) =>
      at < 2 || name === '' || name !== calls[at - 1]!.name || file !== calls[at - 1]!.file,
  );
  const parts = [
    calls.length > 0 && `${words.at} ${listed(callers, ' ← ')}`,
    before.length > 0 && `${words.after} ${listed(before, ', ')}`,
  ];
  if (isRelayed({ calls, before })) parts.reverse();
  return parts.filter(Boolean).join(', ');
}
