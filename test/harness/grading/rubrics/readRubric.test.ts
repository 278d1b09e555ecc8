import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { UsageError } from '../../../../harness/contract/exit.ts';
import { errorIn } from '../../../../harness/contract/messages/index.ts';
import type { Language } from '../../../../harness/contract/language.ts';
import { readRubric, type KnownNames } from '../../../../harness/grading/rubrics/readRubric.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const known: KnownNames = {
  models: ['quorum', 'eventual'],
  tests: ['stale-read'],
  workloads: ['register'],
  faults: ['kill', 'partition'],
  guarantees: ['linearizable'],
};

function problemsOf(text: string, language: Language = 'en'): string {
  try {
    readRubric(text, 'rubric.yaml', known);
  } catch (error) {
    assert(error instanceof UsageError);
    return errorIn(error, language);
  }
  return '';
}

describe('a rubric', () => {
  const folder = temporaryFolder();

  it('is rejected if its aliases cannot be resolved', () => {
    assert.match(
      problemsOf('model: quorum\ntitle: *Bonus*'),
      /line 2: \*Bonus\* refers to no anchor; put text/,
    );
    assert.match(problemsOf('items: &all [*all]'), /line 1: \*all refers to a value that contains it/);
  });

  it('may use an anchor in every item, but not multiply it', () => {
    const items = Array.from(
      { length: 150 },
      (_, at) => `  - { id: a${at}, title: a, points: 1, tests: *t }`,
    );
    const first = 'title: x\nitems:\n  - { id: a, title: a, points: 1, tests: &t [stale-read] }';
    const file = join(folder(), 'shared.yaml');
    writeFileSync(file, [first, ...items].join('\n'));
    assert.deepEqual(loadRubric(file).items[150]?.tests, ['stale-read']);
    const levels = Array.from(
      { length: 9 },
      (_, at) => `a${at + 1}: &a${at + 1} [${`*a${at}, `.repeat(10)}]`,
    );
    assert.match(problemsOf(['a0: &a0 [1]', ...levels].join('\n')), /more than 10000 times\. Use fewer/);
  });

  it('is rejected if its promises cannot be searched', () => {
    const promising = (promise: string, conditions = 'conditions: {}'): string =>
      `title: x\n${conditions}\nitems:\n  - { id: a, title: a, points: 1, tests: [stale-read], promises: [${promise}] }`;
    assert.equal(problemsOf(promising('{ rule: agreed, seconds: 5 }')), '');
    assert.match(problemsOf(promising('{ rule: agreed }')), /line 4: items.0.promises.0 needs `seconds`/);
    assert.match(problemsOf(promising('{ rule: agreed }'), 'es'), /línea 4: .* necesita `seconds`/);
    assert.match(problemsOf(promising('{ rule: fresh }', '')), /items.0.promises needs `conditions`/);
    assert.match(problemsOf(promising('{ rule: fersh }')), /items.0.promises.0.rule/);
    assert.match(problemsOf(promising('{ rule: fresh }', 'conditions: { runs: 0 }')), /conditions.runs/);
    assert.match(problemsOf(promising('{ rule: stored, nodes: 9 }')), /more than the rubric's 3/);
    assert.match(problemsOf(promising('{ rule: fresh }', 'model: crdt\nconditions: {}')), /data: counter/);
    for (const field of ['of: update', 'after: [kill]', 'levels: [ALL]'])
      assert.match(problemsOf(promising(`{ rule: fresh, ${field} }`)), /can never apply/);
  });

  it('has its mistakes explained in Spanish, with their lines', () => {
    const withItem = (fields: string): string =>
      problemsOf(`title: x\nitems:\n  - { id: a, title: a, ${fields} }`, 'es');
    assert.equal(
      withItem('points: 1, tests: [stale-raed]'),
      "rubric.yaml no es una rúbrica válida:\n  línea 3: items.0.tests se refiere a 'stale-raed', que no es una prueba dirigida; ¿querías decir 'stale-read'?",
    );
    assert.match(withItem('points: diez'), /línea 3: items.0.points debe ser/);
  });

  it('can be YAML or JSON', () => {
    const yaml = `
title: Quorums   # a comment
model: quorum
items:
  - id: reads
    title: {en: Reads, es: Lecturas}
    points: 10
    tests: [stale-read]
    policy: {atLeast: 1}
`;
    const rubric = readRubric(yaml, 'rubric.yaml', known);
    assert.equal(rubric.items[0]?.points, 10);
    assert.deepEqual(readRubric(JSON.stringify(rubric), 'rubric.json', known), rubric);
  });

  it('can be the example from the manual', () => {
    const manual = readFileSync('harness/docs/grading.md', 'utf8');
    const [, example = ''] = /```yaml\n(.*?)```/s.exec(manual) ?? [];
    const file = join(folder(), 'rubric.yaml');
    writeFileSync(file, example);
    assert.deepEqual(
      loadRubric(file).items.map(({ id }) => id),
      ['fresh-reads', 'faults'],
    );
  });

  it('has all its errors reported at once, with line numbers', () => {
    const message = problemsOf(`title: Quorums
model: quorom
items:
  - id: reads
    title: Reads
    points: 10
    tests: [stale-reed]
  - id: reads
    title: Reads again
    points: 5
    requires: [writes]
`);
    assert.match(
      message,
      /line 2: model refers to 'quorom', which is not a known model; did you mean 'quorum'\?/,
    );
    assert.match(
      message,
      /line 7: items\.0\.tests refers to 'stale-reed', which is not a directed test; did you mean 'stale-read'\?/,
    );
    assert.match(message, /line 8: items\.1\.id is a duplicate: 'reads'/);
    assert.match(message, /line 11: items\.1\.requires refers to 'writes', which is not an earlier item/);
    assert.match(message, /line 8: items\.1 has no trials/);
  });

  it('has its schema and syntax errors reported', () => {
    assert.match(
      problemsOf('title: Q\nitems:\n  - {id: a, title: A, points: many}'),
      /line 3: items\.0\.points must be a number/,
    );
    assert.match(problemsOf('title: Q\nitem: []\n'), /did you mean 'items'\?/);
    assert.match(problemsOf('title: "Q\n'), /line \d: /);
  });
});
