/** Builds the proofs and messages for a stack whose values are in no LIFO order. */
import { never } from '../../../history/columns/operations.ts';
import { counted, listed } from '../../describe.ts';
import { describeRow, elementOf, headOf, presentThroughout } from './queueWitness.ts';
import type { Proof } from './refutation.ts';
import { none } from './scratch.ts';
import type { Part } from './specialCase.ts';
import type { Element, Span, Stack } from './stackElements.ts';
import { faultOf, type Fault, type Shortage } from './stackOpenPops.ts';

/** Limits the operations peeled while a proof is shrunk, to about a second. */
const workMax = 500_000;
/** Longer lists of values or operations are only counted. */
const describedMax = 6;

export function proofOf(part: Part, whole: Stack, found: Fault): Proof {
  // Leftovers take no part in the other faults, and could only lead to a longer proof.
  const stack = shrunk(found.kind === 'shortage' ? whole : { ...whole, leftovers: [] });
  const fault = faultOf(stack) as Fault;
  switch (fault.kind) {
    case 'never-empty': {
      const { start, end, row } = fault.pop;
      const cover = stack.elements.filter(({ push, pop }) => push.end < end && start < pop.start);
      const stays = cover.map(({ push, pop }) => ({ inserted: push.row, removed: pop.row }));
      return presentThroughout(part, stays, row, 'stack');
    }
    case 'no-bottom':
      return noBottom(part, firstRun(fault.elements), whole);
    case 'shortage':
      return inTheWay(part, stack, fault);
  }
}

/** A part of a faulty stack that is still faulty: an early and minimal one, if the limit allows. */
function shrunk(stack: Stack): Stack {
  const { elements, leftovers, empties, openPops } = stack;
  const items = [
    ...elements.map((element) => ({ end: element.pop.end, elements: [element], leftovers: [], empties: [] })),
    ...leftovers.map((push) => ({ end: push.end, elements: [], leftovers: [push], empties: [] })),
    ...empties.map((pop) => ({ end: pop.end, elements: [], leftovers: [], empties: [pop] })),
  ].sort((a, b) => a.end - b.end);
  const stackWith = (some: typeof items): Stack => ({
    elements: some.flatMap((item): Element[] => item.elements),
    leftovers: some.flatMap((item): Span[] => item.leftovers),
    empties: some.flatMap((item): Span[] => item.empties),
    openPops,
  });
  const needed: typeof items = [];
  // Invariant: `needed` and `others` are faulty together. Each round finds the shortest prefix of `others` that suffices,
  // whose last item is therefore needed. The first round finds the earliest fault, and later ones the items nearest to it.
  let others = items;
  for (let work = 0; others.length > 0 && work < workMax;) {
    let [low, high] = [0, others.length];
    while (low < high) {
      const count = Math.min(2 * low, (low + high) >>> 1);
      work += needed.length + count;
      if (faultOf(stackWith([...needed, ...others.slice(0, count)]))) high = count;
      else low = count + 1;
    }
    others = others.slice(0, high);
    needed.push(...others.splice(-1));
    if (needed.length === 1) others.reverse();
  }
  return stackWith([...needed, ...others]);
}

/** The earliest elements that keep the stack occupied without a break, sorted by the end of their push. */
function firstRun(elements: readonly Element[]): Element[] {
  const run: Element[] = [];
  let until = never;
  for (const element of [...elements].sort((a, b) => a.push.end - b.push.end)) {
    if (element.push.end > until) break;
    until = Math.max(run.length === 0 ? 0 : until, element.pop.start);
    run.push(element);
  }
  return run;
}

const rowsOf = (elements: readonly Element[]): number[] =>
  elements.flatMap(({ push, pop }) => [push.row, pop.row]);
const isPushedOnto = (push: Span, lower: Element): boolean =>
  lower.push.end < push.start && push.end < lower.pop.start;
const blocks = (upper: Element, lower: Element): boolean =>
  isPushedOnto(upper.push, lower) && lower.pop.end < upper.pop.start;

/** `lower` was popped from under the value of `push`. */
function poppedFromUnder(part: Part, lower: Element, push: Span, pop?: Span): Proof {
  const [below, above] = [elementOf(part, lower.push.row), elementOf(part, push.row)];
  const order = `${describeRow(part, lower.push.row)} completed before ${describeRow(part, push.row)} started`;
  const outcome = pop
    ? `${above} was not popped until ${describeRow(part, pop.row)}`
    : `${above} had not been popped by then`;
  return {
    rows: [...rowsOf([lower]), push.row, ...(pop ? [pop.row] : [])],
    sentence: `${headOf(part, lower.pop.row)}, but ${above} was above ${below} in the stack: ${order}, and ${outcome}.`,
  };
}

/** No element of `run` can have been at the bottom. Two elements that prove a violation alone are easier to follow. */
function noBottom(part: Part, run: readonly Element[], whole: Stack): Proof {
  for (const one of run.slice(0, describedMax))
    for (const other of [...run, ...whole.elements]) {
      if (blocks(one, other)) return poppedFromUnder(part, other, one.push, one.pop);
      if (blocks(other, one)) return poppedFromUnder(part, one, other.push, other.pop);
    }
  const first = (run[0] as Element).push;
  const last = run.reduce((a, b) => (a.pop.start > b.pop.start ? a : b)).pop;
  const [since, until] = [describeRow(part, first.row), describeRow(part, last.row)];
  const reasonOf = ({ push, pop }: Element): string =>
    push.start > first.end
      ? `${describeRow(part, push.row)} started too late`
      : `${elementOf(part, push.row)} was popped too early, by ${describeRow(part, pop.row)}`;
  const reasons =
    run.length > describedMax ? 'each was pushed too late or popped too early' : run.map(reasonOf).join('; ');
  const values = valuesOf(
    part,
    run.map(({ push }) => push),
  );
  return {
    rows: rowsOf(run),
    sentence:
      `the stack always held one of ${values} from the completion of ${since} until ${until} started, ` +
      `so one of them was below the others all that time, but ${reasons}.`,
  };
}

function valuesOf(part: Part, pushes: readonly Span[]): string {
  if (pushes.length > describedMax) return counted(pushes.length, 'value');
  return listed(
    pushes.map(({ row }) => elementOf(part, row)),
    'and',
  );
}

/** Too few open pops can have removed the leftovers that were in the way. */
function inTheWay(
  part: Part,
  { elements, empties }: Stack,
  { deadline, obstacles, openPops }: Shortage,
): Proof {
  const pushes = obstacles.map(({ push }) => push);
  const [push] = pushes;
  if (push && openPops.length === 0) {
    const lower = elements.find(({ pop }) => pop === deadline.pop);
    if (lower && isPushedOnto(push, lower)) return poppedFromUnder(part, lower, push);
    if (!lower && push.end < deadline.pop.start)
      return presentThroughout(part, [{ inserted: push.row, removed: none }], deadline.pop.row, 'stack');
  }
  const removers =
    openPops.length === 0
      ? 'no pop with an unknown outcome'
      : `only ${counted(openPops.length, 'pop')} with an unknown outcome`;
  const [each, them] = pushes.length === 1 ? ['it', 'it'] : ['each', 'them'];
  const causes = [
    ...(elements.length > 0 ? ['onto a value that had been popped by then'] : []),
    ...(empties.length > 0 ? ['before a pop found the stack empty'] : []),
  ];
  return {
    rows: [...rowsOf(elements), ...[...pushes, ...empties, ...openPops].map(({ row }) => row)],
    sentence:
      `${headOf(part, deadline.pop.row)}, so ${valuesOf(part, pushes)} had to be gone: ${each} was pushed ` +
      `${causes.join(', or ')}. But no pop returned ${them}, and ${removers} had started.`,
  };
}
