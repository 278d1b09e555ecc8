/** Holds the statements and the rubrics to the list in sentences.yaml. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { RubricItem } from '../../../../harness/contract/grading.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { builtInUnitFolder, statementOf, unitNames } from '../../../../harness/grading/units/index.ts';

/** The checks of each sentence. */
type Rows = Readonly<Record<string, readonly string[]>>;

const rowsByUnit = parse(readFileSync(new URL('sentences.yaml', import.meta.url), 'utf8')) as Record<
  string,
  Rows
>;

/** The statement, with each paragraph and each item of a list on one line. */
function unwrapped(unit: string, language: string): string {
  const text = statementOf(builtInUnitFolder(unit), language);
  return text.replaceAll(/(?<=\S)\n(?!\d+\. |- |\|) *(?=\S)/g, ' ');
}

/** The sentences of each numbered requirement, without its heading. */
function requirementsIn(statement: string): readonly (readonly string[])[] {
  const requirements = [...statement.matchAll(/^\d+\. (?:\*\*.+?\*\* )?(.+)$/gm)];
  return requirements.map(([, text]) => text!.split(/(?<=\.) /));
}

function promisesOf({ id, promises = [] }: RubricItem): readonly string[] {
  return promises.map(({ rule, seconds }) => `${id} ${rule}${seconds === undefined ? '' : ` ${seconds}`}`);
}

function testsOf({ id, tests = [] }: RubricItem): readonly string[] {
  return tests.map((test) => `${id} ${test}`);
}

function assertAmong(some: readonly string[], all: readonly string[]): void {
  assert.deepEqual(
    some.filter((each) => !all.includes(each)),
    [],
  );
}

for (const unit of unitNames)
  describe(`the statement of ${unit}`, () => {
    const rows = rowsByUnit[unit] ?? {};
    const checks = Object.values(rows).flat();

    it('has a row for each sentence of its requirements, and a sentence for each row', () => {
      const statement = unwrapped(unit, 'en');
      const sentences = requirementsIn(statement).flat();
      assert(sentences.length > 0);
      assertAmong(sentences, Object.keys(rows));
      assert.deepEqual(
        Object.keys(rows).filter((sentence) => !statement.includes(sentence)),
        [],
      );
    });

    it('has as many sentences in Spanish, with the same numbers', () => {
      const numbersIn = (language: string) =>
        requirementsIn(unwrapped(unit, language)).map((sentences) =>
          sentences.map((sentence) => sentence.match(/\d+/g)),
        );
      assert.deepEqual(numbersIn('es'), numbersIn('en'));
    });

    it('is checked by promises and tests that the items have', () => {
      const { items } = loadRubric(unit);
      assertAmong(checks, [...items.flatMap(promisesOf), ...items.flatMap(testsOf)]);
    });

    it('has a sentence for each promise of the rubric', () => {
      assertAmong(loadRubric(unit).items.flatMap(promisesOf), checks);
    });
  });
