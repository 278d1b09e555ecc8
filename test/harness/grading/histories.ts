/** Short histories of one register, written in one line. */
import { nodeId } from '../../../harness/base/ids.ts';
import type { Op } from '../../../harness/contract/event.ts';

/** One operation after another: `w2@1` writes 2 at n1, `r-@3` reads nothing at n3, `?` has an unknown outcome and `!` fails. */
export function historyOf(text: string): readonly Op[] {
  const events = text.split(' ').flatMap((word, process): readonly Omit<Op, 'index' | 'timeNs'>[] => {
    if (!word.includes('@')) return [{ process: 'nemesis', type: 'info', f: word, value: null }];
    const [kind, digit, , node, end] = word;
    const value = digit === '-' ? null : Number(digit);
    const op = { process, f: kind === 'w' ? 'write' : 'read', key: 'x', node: nodeId(Number(node)) };
    const failure = end === '?' ? 'info' : 'fail';
    return [
      { ...op, type: 'invoke', value: kind === 'w' ? value : null },
      { ...op, type: end === undefined ? 'ok' : failure, value },
    ];
  });
  return events.map((event, index) => ({ ...event, index, timeNs: index }));
}
