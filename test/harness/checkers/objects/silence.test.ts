import assert from 'node:assert/strict';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import { convergence, noLostWrites, setFull } from '../../../../harness/checkers/objects/index.ts';
import type { Checker } from '../../../../harness/checkers/checker.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import type { Verdict } from '../../../../harness/contract/verdict.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { specNamed } from '../../../../harness/specs/index.ts';
import { parseDrawing } from '../notation.ts';

/** Each history loses a write that n1 acknowledged, unless n1 may still have it. */
const losses: Readonly<Record<string, string>> = {
  register: `
p0@n1  |- write 1 -|
p1@n2                 |- read -> null -|`,
  append: `
p0@n1  |- append 1 -|
p1@n2                 |- read -> [] -|`,
  counter: `
p0@n1  |- add 1 -|
p1@n2                 |- read -> 0 -|`,
  set: `
p0@n1  |- add 1 -|  |- add 2 -|
p1@n2                              |- read -> [2] -|`,
  queue: `
p0@n1  |- enqueue 1 -|
p1@n2                    |- dequeue -> null -|`,
};

const gone: readonly Pick<Op, 'f' | 'value'>[] = [
  { f: 'no-answer', value: { nodes: ['n1'] } },
  { f: 'node-exited', value: { node: 'n1', why: 'exited with code 1' } },
];

/** The verdict for a drawn history with a heal, and then `event`, inserted before the first read. */
function verdictOf(checker: Checker, drawing: string, event?: Pick<Op, 'f' | 'value'>): Verdict {
  const { history } = parseDrawing(drawing);
  const nemesis = { timeNs: 0, process: 'nemesis', type: 'info' } as const;
  const firstRead = history.findIndex(({ f }) => f === 'read' || f === 'dequeue');
  const events = [
    ...history.slice(0, firstRead),
    { ...nemesis, f: 'heal', value: null },
    ...(event ? [{ ...nemesis, ...event }] : []),
    ...history.slice(firstRead),
  ];
  return checker.check(History.of(events.map((one, index) => ({ ...one, index }))), unlimited);
}

describe('a node that is unresponsive at the end', () => {
  for (const [name, drawing] of Object.entries(losses)) {
    const spec = specNamed(name) ?? assert.fail();
    it(`makes a missing write unknown instead of lost (${name})`, () => {
      assert.equal(verdictOf(noLostWrites(spec), drawing).valid, false);
      for (const event of gone) {
        const { valid, reason } = verdictOf(noLostWrites(spec), drawing, event);
        assert.equal(valid, 'unknown');
        assert.match(reason ?? '', /n1 did not respond to the final reads/);
      }
    });
  }

  it('makes a missing write unknown if its final read failed', () => {
    const spec = specNamed('counter') ?? assert.fail();
    const rejected = `${losses['counter']}  |- read -> 0 -|\np0@n1                 |- read -x`;
    assert.equal(verdictOf(noLostWrites(spec), rejected).valid, 'unknown');
  });

  it('makes missing set elements unknown', () => {
    const spec = specNamed('set') ?? assert.fail();
    assert.equal(verdictOf(setFull(spec), losses['set'] ?? '').valid, false);
    assert.equal(verdictOf(setFull(spec), losses['set'] ?? '', gone[0]).valid, 'unknown');
  });

  it('makes convergence unknown', () => {
    const checker = convergence(specNamed('register') ?? assert.fail());
    const agreed =
      'p0@n1  |- write 1 -|\np1@n2                 |- read -> 1 -|\np2@n3                 |- read -> 1 -|';
    assert.equal(verdictOf(checker, agreed).valid, true);
    assert.equal(verdictOf(checker, agreed, gone[0]).valid, 'unknown');
  });

  it('counts again as soon as it responds', () => {
    const late = `${losses['counter']}\np0@n1                 |- read -> 0 -|`;
    assert.equal(verdictOf(noLostWrites(specNamed('counter') ?? assert.fail()), late, gone[0]).valid, false);
    const agreed = 'p0@n1  |- write 1 -|  |- read -> 1 -|\np1@n2                 |- read -> 1 -|';
    assert.equal(verdictOf(convergence(specNamed('register') ?? assert.fail()), agreed, gone[0]).valid, true);
  });

  it('does not excuse a value that no replica could hold', () => {
    const tooMuch = 'p0@n1  |- add 1 -|\np1@n2                 |- read -> 5 -|';
    const invented = 'p0@n1  |- write 1 -|\np1@n2                 |- read -> 5 -|';
    assert.equal(
      verdictOf(noLostWrites(specNamed('counter') ?? assert.fail()), tooMuch, gone[0]).valid,
      false,
    );
    assert.equal(
      verdictOf(noLostWrites(specNamed('register') ?? assert.fail()), invented, gone[0]).valid,
      false,
    );
  });

  it('does not include a node that exited before the last heal', () => {
    const { history } = parseDrawing(losses['counter'] ?? '');
    const nemesis = { timeNs: 0, process: 'nemesis', type: 'info' } as const;
    const events = [
      { ...nemesis, ...(gone[1] ?? assert.fail()) },
      { ...nemesis, f: 'heal', value: { started: ['n1'] } },
      ...history,
    ].map((event, index) => ({ ...event, index }));
    const checker = noLostWrites(specNamed('counter') ?? assert.fail());
    assert.equal(checker.check(History.of(events), unlimited).valid, false);
  });
});
