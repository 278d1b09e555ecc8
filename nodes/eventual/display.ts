/** How the eventual store looks in the playground: every version of a key, with its vector clock. */
import { call, reply, type Display } from '../kernel/display.ts';
import { displayWords } from '../kernel/displayWords.ts';
import { valueText, vectorText } from '../kernel/notation.ts';
import { entriesText, keyFields } from '../kernel/shownKeys.ts';
import { syncRequest } from './http.ts';
import type { EventualProtocol } from './messages.ts';
import { parseOptions } from './options.ts';
import type { Version, Versions } from './versions.ts';

export const display: Display<EventualProtocol> = {
  node({ options, nodes }) {
    const isLww = parseOptions(options).resolve === 'lww';
    const stored = new Map<string, Versions>();
    // Parentheses mark a sibling that is stored, but that reads do not return.
    const lineOf = ({ value, clock }: Version, at: number): string =>
      `${isLww && at > 0 ? `(${valueText(value)})` : valueText(value)} ${vectorText(clock, nodes)}`;
    return {
      update({ changed }) {
        for (const [key, versions] of changed)
          if (versions.length === 0) stored.delete(key);
          else stored.set(key, versions);
      },
      look: () => ({ fields: keyFields(stored, (versions) => versions.map(lineOf).join('\n')) }),
    };
  },
  message(message, { language }) {
    const words = displayWords(language);
    if (message.type === 'digest') return call('control', `${words.digest} ${message.root.slice(0, 6)}`);
    if (message.type === 'summary')
      return reply('control', `${words.diff}, ${words.buckets} #${message.buckets.length}`);
    return undefined;
  },
  request({ body = {} }, { language }) {
    const request = syncRequest(body);
    if (request.type !== 'sync') return undefined;
    const text = entriesText(request.entries, (versions) =>
      versions.map(({ value }) => valueText(value)).join('|'),
    );
    return call(request.entries.length === 0 ? 'control' : 'data', `${displayWords(language).sync} ${text}`);
  },
  response: ({ status }, { language }) =>
    status === 200 ? reply('control', displayWords(language).ack) : undefined,
};
