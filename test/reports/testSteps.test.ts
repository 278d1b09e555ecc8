import assert from 'node:assert/strict';
import { message } from '../../harness/contract/messages/index.ts';
import { requestLevel } from '../../harness/directed/requestLevel.ts';
import type { Band } from '../../reports/data/bands.ts';
import { minimalWindowOf, withMentioned } from '../../reports/data/violationWindow.ts';
import { es } from '../../reports/story/es.ts';
import { band, explain, type Scenario } from './explainDrawing.ts';

describe('the explanation of a write that was not handed off', () => {
  const drawing = `
    p0@n2  |- x: write 1 -|  |- y: write 2 -|
    p1@n3                                                                  |- x: read -> null -|
  `;
  const bands: readonly Band[] = [
    band('partition', 'n1', 0, 5),
    { ...band('kill', 'n3', 5.1, 5.3), erases: true },
    { ...band('partition', 'n2', 5.2, 20), cutOff: [], peers: ['n3'] },
  ];
  const scenario: Scenario = {
    kind: 'not-repaired',
    proof: [2],
    bands,
    config: { test: 'hands-off-in-time' },
  };

  it('names the node that missed it', () => {
    assert.match(explain(drawing, scenario).what, /^n1 still did not have write 1\./);
    assert.match(explain(drawing, { ...scenario, language: es }).what, /^n1 seguía sin tener la escritura/);
    assert.match(
      explain(drawing, { ...scenario, bands: bands.slice(1) }).what,
      /^A node still did not have write 1/,
    );
  });

  it("draws that node's own read too", () => {
    const withRead = `${drawing}  p2@n1                                      |- x: read -> null -|`;
    const { view, found } = explain(withRead, { ...scenario, proof: [3], minimal: [3] });
    const { shown } = withMentioned(view, found, minimalWindowOf(found)!);
    assert.deepEqual(
      shown.map(({ operation: { invocation } }) => `${invocation.f} ${invocation.node}`),
      ['write n2', 'read n1', 'read n3'],
    );
  });

  it('lists the write of another key that may have displaced it', () => {
    assert.deepEqual(explain(drawing, scenario).rows[0]!.text.split('Its steps: ')[1]!.split('; '), [
      'cut off n1',
      'write 1 at n2',
      'write 2 on key "y" at n2',
      'reconnect n1',
      'kill n3',
      'cut links from n2 to n3',
      'restart n3 with no data',
      'read → null at n3',
    ]);
  });
});

describe('the explanation of an unmet expectation', () => {
  const config = { test: 'any' };
  const write = 'p0@n1  |- x: write 1 -|';
  const missed = `
    p0@n1  |- x: write 1 -|
    p1@n3                    |- x: read -> null -|
  `;

  it("gives the test's reason and the true delay, whatever is erased later", () => {
    const expected = { op: 2, outcome: 'repair', value: 1, since: message('only-follower').text } as const;
    const bands: Band[] = [{ ...band('kill', 'n3', 30, 31), erases: true }];
    const scenario = { kind: 'not-repaired', proof: [1], expected, bands };
    assert.match(
      explain(missed, scenario).what,
      /^n3 returned null instead of 1, although .* no other follower .* sent 300 ms after n1 had acknowledged write 1\./,
    );
    assert.match(
      explain(missed, { ...scenario, language: es }).what,
      /ningún otro seguidor .* 300 ms después/,
    );
  });

  it('says that a read from before the deadline failed when it was repeated', () => {
    const scenario = { kind: 'not-repaired', proof: [1] };
    const repeated = (end: string): string => `${missed.trimEnd()}  |- x: read ${end}`;
    assert.match(explain(repeated('-x'), scenario).what, /write 1, and failed when it was repeated\./);
    assert.match(explain(repeated('-x'), { ...scenario, language: es }).what, /, y falló al repetirse\./);
    assert.match(explain(repeated('-> 1 -|'), scenario).what, /had acknowledged write 1\./);
  });

  it('does not claim that enough nodes were reachable for a refusal that never came', () => {
    const expected = { op: 0, outcome: 'answer', since: message('must-respond').text } as const;
    assert.equal(
      explain(write, { kind: 'unanswered', expected }).what,
      'n1 did not complete write 1, although it had to respond in time.',
    );
  });

  for (const [level, step, shown] of [
    ['ALL', {}, 'level ALL'],
    ['QUORUM', {}, 'level QUORUM, w=3'],
    ['ONE', { omits: 'level' }, 'default level, w=3'],
  ] as const)
    it(`names the ${shown} in its first sentence and in its step`, () => {
      const recorded = requestLevel(
        { ask: 'write', at: 1, dependsOnLevel: true, ...step },
        { level, r: 1, w: 3 },
      );
      const expected = {
        op: 0,
        outcome: 'refusal',
        since: message('too-few-nodes').text,
        ...recorded,
      } as const;
      const { what, rows } = explain(write, { kind: 'not-refused', expected, config });
      for (const text of [what, rows[0]!.text]) assert.ok(text.includes(`write 1 (${shown})`), text);
    });

  it('lists every earlier fault, however many there are', () => {
    for (const count of [1, 5, 50]) {
      const earlier = Array.from({ length: count }, (_, at) =>
        band('pause', 'n2', at / 100, (at + 0.5) / 100),
      );
      const bands = [...earlier, band('partition', 'n2', 0.6, 9)];
      const { rows } = explain(missed, { kind: 'not-repaired', proof: [1], bands, config });
      assert.equal(rows[0]!.text.match(/pause n2; resume n2/g)?.length, count);
    }
  });

  it('folds equal updates, and counts those of a long series that differ', () => {
    const stepsOf = (values: readonly number[]): string => {
      const adds = values.map((value) => `|- x: add ${value} -|`).join('  ');
      const scenario = { kind: 'not-repaired', proof: [values.length], config };
      return explain(`p0@n1  ${adds}  |- x: read -> 0 -|`, scenario).rows[0]!.text.split('Its steps: ')[1]!;
    };
    assert.equal(stepsOf([1, 1, 1]), 'add 1 at n1 (3 times); read → 0 at n1');
    assert.match(
      stepsOf([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]),
      /^add 1 at n1; add 2 at n1; 4 more steps; add 7 /,
    );
  });

  it('keeps the order of writes that repeat an earlier value', () => {
    const drawing = 'p0@n1  |- x: write 1 -|  |- x: write 2 -|  |- x: write 1 -|  |- x: read -> 2 -|';
    const { rows } = explain(drawing, { kind: 'not-repaired', proof: [3], config });
    assert.match(rows[0]!.text, /write 1 at n1; write 2 at n1; write 1 at n1; read/);
  });

  it('lists the updates and the wait during an earlier fault', () => {
    const drawing = `p0@n1  |- y: write 1 -|  |- y: write 2 -|${' '.repeat(60)}|- x: read -> null -|`;
    const { rows } = explain(drawing, {
      kind: 'not-repaired',
      proof: [2],
      bands: [band('pause', 'n2', 0, 9)],
      config,
    });
    assert.match(rows[0]!.text, /2 updates of other keys; wait [\d.]+ s; resume n2/);
  });
});
