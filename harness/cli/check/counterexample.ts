/** Lists the operations of a counterexample that is too large to draw. */
import {
  appendsDisplaced,
  disputedElementIn,
  withDisputedElement,
} from '../../../reports/data/disputedElement.ts';
import { laneName } from '../../../reports/drawing.ts';
import { isKeyless, reference } from '../../checkers/describe.ts';
import type { Operation } from '../../contract/event.ts';
import type { Language } from '../../contract/language.ts';
import { elideMiddle } from '../../specs/describe.ts';
import type { Output, SequentialSpec } from '../../specs/spec.ts';
import { checkWords } from './words.ts';

/** How many operations are listed from the start, and from the end, where the contradiction is. */
const listedFirst = 8;
const listedLast = 4;
/** The operations of a proof up to this size are never left out. */
const citedMax = 6;

/** One line for each operation, and for each stretch that is left out. `proof` is what the explanation cites. */
export function listCounterexample(
  operations: readonly Operation[],
  proof: readonly Operation[],
  spec: SequentialSpec,
  language: Language,
): string[] {
  const disputed = disputedElementIn(proof, operations);
  const kept = [...operations.slice(0, listedFirst), ...operations.slice(-listedLast)];
  if (proof.length <= citedMax) kept.push(...proof);
  if (disputed !== undefined) {
    const appends = operations.filter((operation) => appendsDisplaced(operation, disputed));
    kept.push(disputed.read, disputed.other, ...appends.slice(0, citedMax));
  }
  const keptIndices = new Set(kept.map(({ invocation }) => invocation.index));

  const lines: string[] = [];
  let omitted = 0;
  for (const operation of operations) {
    if (!keptIndices.has(operation.invocation.index)) {
      omitted++;
      continue;
    }
    if (omitted > 0) lines.push(checkWords[language].moreOperations(omitted));
    omitted = 0;
    const label = withDisputedElement(labelOf(operation, spec), operation, disputed, language);
    lines.push(`${laneName(operation.invocation)}  ${label} (${reference(operation)})`);
  }
  return lines;
}

function labelOf({ invocation, completion }: Operation, spec: SequentialSpec): string {
  const { f, value, key } = invocation;
  const output: Output = completion?.type === 'ok' ? { value: completion.value } : 'unknown';
  const on = isKeyless(invocation) ? '' : `${elideMiddle(String(key))}: `;
  return on + spec.describe({ f, value }, output);
}
