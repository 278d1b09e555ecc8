/** What the displays of the models with a replicated log share. */
import type { RaftState } from '../../harness/contract/trace.ts';
import { call, reply, type MessageLook } from '../kernel/display.ts';
import { operationText } from '../machines/notation.ts';
import type { Entry } from './appliedValues.ts';
import type { Index, LogEntry, LogView } from './log.ts';

const termsMax = 20;

export function lastTermsOf<E extends LogEntry>(log: LogView<E>): Pick<RaftState, 'log' | 'logFrom'> {
  const length = Math.min(termsMax, log.length);
  const logFrom = log.lastIndex - length + 1;
  return { log: Array.from({ length }, (_, at) => log.termAt(logFrom + at) ?? 0), logFrom };
}

type ReadMessage =
  | { readonly type: 'ask-read-index' | 'ask-log-end' }
  | { readonly type: 'read-index'; readonly index: Index | null }
  | { readonly type: 'log-end'; readonly lastIndex: Index };

export function readMessageLook(message: ReadMessage): MessageLook {
  switch (message.type) {
    case 'ask-read-index':
      return call('control', 'ReadIndex?');
    case 'read-index':
      return reply('control', `ReadIndex ${message.index ?? '✗'}`);
    case 'ask-log-end':
      return call('control', 'LastIndex?');
    case 'log-end':
      return reply('control', `LastIndex ${message.lastIndex}`);
  }
}

/** `[4: no-op, 5: x=1]` */
export function logEntriesText(entries: readonly Entry[]): string {
  const texts = entries.map(
    ({ index, command: { type, operation } }) => `${index}: ${operation ? operationText(operation) : type}`,
  );
  return `[${texts.join(', ')}]`;
}
