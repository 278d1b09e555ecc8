/** What the displays of the models with a replicated log share. */
import type { RaftState } from '../../harness/contract/trace.ts';
import { call, reply, type MessageLook } from '../kernel/display.ts';
import { operationText } from '../machines/notation.ts';
import type { Entry } from './appliedValues.ts';
import type { Index, LogView } from './log.ts';

const termsMax = 20;

export function lastTermsOf<E extends Entry>(log: LogView<E>): Pick<RaftState, 'log' | 'logFrom' | 'values'> {
  const length = Math.min(termsMax, log.length);
  const logFrom = log.lastIndex - length + 1;
  const indexes = Array.from({ length }, (_, at) => logFrom + at);
  return {
    log: indexes.map((index) => log.termAt(index) ?? 0),
    logFrom,
    values: indexes.map((index) => entryText(log.entryAt(index)!)),
  };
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
  const texts = entries.map((entry) => `${entry.index}: ${entryText(entry)}`);
  return `[${texts.join(', ')}]`;
}

/** `x=1`, `no-op` */
export function entryText({ command: { type, operation } }: Entry): string {
  return operation ? operationText(operation) : type;
}
