import assert from 'node:assert/strict';
import type { Move } from '../../harness/campaign/session/session.ts';
import { lessons, recordLesson } from '../../harness/playground/lessons/index.ts';
import { n1, n2, n3 } from '../../harness/playground/lessons/stage.ts';
import { Playground } from '../../harness/playground/playground.ts';
import { defaultSetup } from '../../harness/playground/setupChoices.ts';
import { violationOf } from '../../harness/playground/verdict.ts';
import { en } from '../../reports/story/en.ts';
import { es } from '../../reports/story/es.ts';

const write: Move = { kind: 'write', node: n1, key: 'x' };
const read: Move = { kind: 'read', node: n3, key: 'x' };
const isolate: Move = { kind: 'cut', between: [[n3], [n1, n2]] };
const small = ['r=1', 'w=1'];

/** What happened and the cause, in English and then in Spanish. */
function explained(
  model: string,
  set: readonly string[],
  moves: readonly Move[],
  guarantee = 'linearizable',
): string {
  const playground = new Playground({
    setup: { ...defaultSetup(model), nodes: 3, set, workload: 'register', guarantee },
  });
  playground.play(5000);
  for (const move of moves) {
    playground.act(move);
    playground.play(playground.nowUs + (model === 'quorum' ? 60_000 : 12_000));
  }
  assert.equal(playground.verdict.valid, false);
  const violation = violationOf(playground.session, playground.verdict.results);
  return [en, es]
    .map((language) => violation.explain(language))
    .map((each) => `${each?.what} Cause: ${each?.rows[0]?.text ?? 'none'}`)
    .join('\n');
}

describe('the explanation of a short session', () => {
  for (const model of ['eventual', 'crdt'])
    it(`blames lag if the first sync of ${model} is not due yet`, () =>
      assert.match(explained(model, ['syncInterval=150'], [write, read]), /had not yet applied the write/));

  it('does not take a node that is down to have forgotten its write', () =>
    assert.match(
      explained(
        'eventual',
        ['syncInterval=150'],
        [write, { kind: 'kill', node: n1 }, read],
        'read-your-writes',
      ),
      /Cause: none/,
    ));

  for (const set of [small, ['r=1', 'w=2'], ['level=ONE']])
    it(`blames the sizes of the quorums with ${set.join(' ')}`, () =>
      assert.match(explained('quorum', set, [isolate, write, read]), /r \+ w ≤ n, so .*\n.*r \+ w ≤ n, así/));

  it('does not blame the sizes of sloppy quorums', () =>
    assert.match(explained('quorum', [...small, 'sloppy=on'], [isolate, write, read]), /Cause: none/));

  const afterPause = (...kinds: readonly ('resume' | 'kill' | 'restart')[]): string =>
    explained(
      'quorum',
      [...small, 'handoff=off', 'antiEntropyInterval=0'],
      [isolate, { kind: 'pause', node: n2 }, write, ...kinds.map((kind) => ({ kind, node: n2 })), read],
    );

  it('does not say that a write reached a node that stayed paused, or was killed while paused', () => {
    for (const text of [afterPause(), afterPause('kill')])
      assert.match(text, /reached no other node.*n2 was paused, and did not.*\n.*n2 estaba en pausa y no/);
  });

  it('says that a write reached a node that resumed', () =>
    assert.match(afterPause('resume'), /reached n2;/));
});

describe('the explanation of a weak setting', () => {
  it('cites the earlier read for monotonic reads, and the write for read-your-writes', () => {
    const moves = [write, isolate, write, { ...read, node: n1 }, read];
    assert.match(explained('quorum', small, moves, 'monotonic-reads'), /n1 had returned the newer value 2/);
    assert.match(explained('quorum', small, moves, 'read-your-writes'), /n1 had acknowledged write 2/);
  });

  for (const guarantee of ['linearizable', 'regular'])
    it(`does not call siblings garbage under ${guarantee}`, () => {
      const heal: Move = { kind: 'heal', between: [[n3], [n1, n2]] };
      const wait = Array.from({ length: 20 }, (): Move => ({ ...read, key: 'y' }));
      const moves = [isolate, write, { ...write, node: n3 }, heal, ...wait, read];
      const text = explained('eventual', ['resolve=siblings', 'syncInterval=50'], moves, guarantee);
      assert.match(text, /returned the siblings 1 and 2.*Cause: the store keeps.*\n.*las versiones/);
    });
});

describe('the cause in a lesson', () => {
  for (const [name, cause] of [
    ['stale-read', /^a deposed leader/],
    ['async-failover', /^the node that took over/],
  ] as const)
    it(`is the one that ${name} teaches`, () => {
      const { session } = recordLesson(
        lessons.find((each) => each.name === name) ?? assert.fail(name),
        false,
      );
      const playground = new Playground(session);
      playground.play(session.endUs);
      assert.match(violationOf(session, playground.verdict.results).explain(en)?.rows[0]?.text ?? '', cause);
    });
});
