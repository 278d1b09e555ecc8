import assert from 'node:assert/strict';
import { localized } from '../../../harness/contract/messages/index.ts';
import { parseSession } from '../../../harness/campaign/session/parse.ts';
import type { Setup } from '../../../harness/campaign/session/session.ts';
import { lessons, recordLesson } from '../../../harness/playground/lessons/index.ts';
import type { RecordedLesson } from '../../../harness/playground/lessons/lesson.ts';
import { n1, Stage } from '../../../harness/playground/lessons/stage.ts';
import { Playground } from '../../../harness/playground/playground.ts';
import { violationOf } from '../../../harness/playground/verdict.ts';
import { en } from '../../../reports/story/en.ts';
import { es } from '../../../reports/story/es.ts';

interface Expected {
  readonly reason: RegExp;
  readonly cause?: RegExp;
  /** The setting that the fix removes, and the one that it adds. */
  readonly fix: readonly [string, string?];
}

const expectations: Readonly<Record<string, Expected>> = {
  election: {
    reason: /^one-vote-per-term: n2 voted for n1 in term 1, and then voted for n3/,
    fix: ['votes-twice'],
  },
  'stale-read': {
    reason: /^linearizable: read of x at n1 .* returned 1, but write 2 on x at n2/,
    cause: /majority|leader/,
    fix: ['reads=leader', 'reads=read-index'],
  },
  'figure-8': {
    reason: /^leader-completeness: n5 is the leader in term 4 but lacks entry 2 \(from term 1\)/,
    fix: ['old-term-committed-by-count'],
  },
  'small-quorums': {
    reason: /^regular: read of x at n3 .* returned 1, but write 2/,
    cause: /^r \+ w ≤ n/,
    fix: ['r=1', 'r=2'],
  },
  'read-repair': {
    reason: /^linearizable: .*new–old inversion/,
    cause: /not yet acknowledged, and a later read missed it/,
    fix: ['readRepair=off', 'readRepair=sync'],
  },
  'vector-clocks': {
    reason: /^nothing-forgotten: n2 lost x = 3 \[1,1\]; it now has x = 2 \[1,1\]/,
    fix: ['merge-keeps-local-clock'],
  },
  'g-counter': { reason: /^merges-invent-nothing: n1 has .* = 4\+1.* only .* = 2\+1/, fix: ['merge-adds'] },
  'async-failover': {
    cause: /^the node that took over as leader/,
    reason: /^no-lost-writes: .*read of x at n2 .* returned 1, but write 2 on x at n1/,
    fix: ['ack=none', 'ack=majority'],
  },
};

/** Plays step by step, as the page does. */
function played({ session, steps }: RecordedLesson): Playground {
  const playground = new Playground(parseSession(session));
  for (const { endUs, text } of steps) {
    assert.ok(!playground.hasEnded && endUs > playground.nowUs, `nothing happens in: ${text.en}`);
    playground.play(endUs);
  }
  assert.equal(playground.nowUs, session.endUs);
  return playground;
}

function brokenLesson(name: string): RecordedLesson {
  return recordLesson(lessons.find((lesson) => lesson.name === name) ?? assert.fail(name), false);
}

function settingsOf({ set, bug, ...others }: Setup): readonly string[] {
  return [...set, ...(bug === undefined ? [] : [bug]), JSON.stringify(others)];
}

/** Times and the numbers of messages differ between the variants. */
function faultsOf({ session }: RecordedLesson): readonly unknown[] {
  return session.moves
    .filter(({ kind }) => ['kill', 'pause', 'time-out', 'cut', 'hold', 'drop'].includes(kind))
    .map((move) => ({ ...move, atUs: 0, message: 0 }));
}

describe('the lessons', () => {
  it('come in teaching order', () => {
    assert.deepEqual(
      lessons.map(({ name }) => name),
      Object.keys(expectations),
    );
  });

  it('write clocks and counters as the verdict does', () => {
    for (const lesson of ['vector-clocks', 'g-counter'].map(brokenLesson)) {
      const quoted = lesson.steps.at(-1)?.text.en.match(/.*`(.+?)`/)?.[1] ?? assert.fail('no quotation');
      assert.ok(played(lesson).verdict.results.reasons[0]?.includes(quoted), quoted);
    }
  });

  it('call the write that a failover drops lost, and find its cause if checked for linearizability', () => {
    const { session } = brokenLesson('async-failover');
    const explained = (setup: Setup) => {
      const playground = new Playground({ ...session, setup });
      playground.play(session.endUs);
      return violationOf(playground.session, playground.verdict.results).explain(en);
    };
    assert.match(explained(session.setup)?.headline ?? '', /lost write on "x"/);
    const cause = explained({ ...session.setup, guarantee: 'linearizable' })?.rows[0];
    assert.match(cause?.text ?? '', /acknowledged before it had reached enough followers/);
  });

  it('cannot state an outcome that does not occur', () => {
    const stage = new Stage({ model: 'quorum', nodes: 3, set: [], seed: 1 });
    stage.write(n1, 1);
    assert.throws(() => stage.read(n1, 2), /has the value 2, not 1/);
    assert.throws(() => stage.make('restart', n1), /is possible/);
    assert.throws(() => stage.violate('linearizable'), /linearizable is violated/);
  });
});

for (const lesson of lessons)
  describe(`the lesson ${lesson.name}`, () => {
    const { reason, cause, fix } = expectations[lesson.name] ?? assert.fail('it has no expectations');
    let broken: RecordedLesson;
    let fixed: RecordedLesson;
    before(() => {
      broken = recordLesson(lesson, false);
      fixed = recordLesson(lesson, true);
    });

    it('has its violation in the last step', () => {
      const { valid, results } = played(broken).verdict;
      assert.equal(valid, false);
      assert.match(results.reasons[0] ?? '', reason);
    });

    it('explains the violation in both languages, with no wrong cause', () => {
      const { results } = played(broken).verdict;
      const violation = violationOf(broken.session, results);
      const stated = violation.explain(en)?.rows.find(({ label }) => label === en.labels.cause);
      assert.match(stated?.text ?? '', cause ?? /^$/);
      const spanish =
        violation.explain(es)?.what ?? localized(results, 'es').internalFailure?.explanation ?? '';
      assert.match(spanish, /^n\d /);
      assert.doesNotMatch(spanish, /\b(the|and|but|has|after|term|voted|committed)\b/);
    });

    it('passes with the fix, under the same faults and the check that failed', () => {
      const { valid, isFinal, results } = played(fixed).verdict;
      assert.deepEqual({ valid, isFinal }, { valid: true, isFinal: true });
      assert.deepEqual(faultsOf(fixed), faultsOf(broken));
      assert.deepEqual(Object.keys(results.checkers), Object.keys(played(broken).verdict.results.checkers));
    });

    it('is fixed by the one setting that its conclusion names', () => {
      const [removed, added] = fix;
      assert.ok(settingsOf(broken.session.setup).includes(removed));
      assert.deepEqual(
        settingsOf(fixed.session.setup),
        settingsOf(broken.session.setup).flatMap((setting) =>
          setting === removed ? (added ?? []) : setting,
        ),
      );
      for (const text of Object.values(broken.conclusion))
        assert.ok(text.includes(`\`${added ?? removed}\``), text);
    });

    it('has four to seven steps, with the same code in both languages', () => {
      for (const { steps, conclusion } of [broken, fixed]) {
        assert.ok(steps.length >= 4 && steps.length <= 7, `${steps.length} steps`);
        for (const text of [conclusion, ...steps.map((step) => step.text)])
          assert.deepEqual(text.es.match(/`.*?`/g), text.en.match(/`.*?`/g));
      }
    });
  });
