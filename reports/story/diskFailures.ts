/** Tells what a failing disk did before a violation, and what its node did next. */
import type { DiskFailure } from '../../harness/contract/diskTrouble.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { Row } from '../../harness/contract/explanation.ts';
import { faultEventsIn } from '../../harness/contract/faultEvent.ts';
import type { Language } from '../../harness/contract/language.ts';
import { message, phraseIn, type Phrase } from '../../harness/contract/messages/index.ts';
import { storedPhrase } from '../../harness/contract/messages/stored.ts';
import { visible } from '../data/text.ts';

/** The latest ones. The history has all. */
const toldMax = 3;

/** Undefined if no disk failed. */
export function diskRow(history: readonly Op[], language: Language): Row | undefined {
  const failures = faultEventsIn(history).filter((event) => event.kind === 'disk-failed');
  const told = failures.flatMap(({ node, failure }, at) => {
    if ('stopped' in failure) return [];
    const next = failures.slice(at + 1).find((one) => one.node === node)?.failure;
    const outcome =
      next !== undefined && 'stopped' in next
        ? message('disk.then-stopped', { why: storedPhrase(visible(next.stopped, 120)) })
        : message('disk.then-went-on');
    return [phraseIn(message('disk.failed', { node, what: phraseOf(failure), outcome }), language)];
  });
  const text = [...new Set(told)].slice(-toldMax).join('; ');
  return text === '' ? undefined : { label: phraseIn(message('disk.label'), language), text };
}

function phraseOf(failure: Exclude<DiskFailure, { stopped: string }>): Phrase {
  const file = `"${visible(failure.file, 80)}"`;
  if ('how' in failure) return message(`disk.${failure.how}`, { file, at: failure.at, bytes: failure.bytes });
  const { call, error } = failure;
  return error === 'short'
    ? message('disk.short', { file })
    : message(`disk.${call}-failed`, { file, error });
}
