import assert from 'node:assert/strict';
import { modelsEs } from '../../../harness/playground/modelsEs.ts';
import { choicesFor, defaultSetup } from '../../../harness/playground/setupChoices.ts';
import { models } from '../../../nodes/index.ts';

const namesOf = (all: readonly { readonly name: string }[]): string[] => all.map(({ name }) => name).sort();

describe('the Spanish texts of a model', () => {
  for (const { name } of models)
    it(`cover exactly the options and bugs that the playground offers: ${name}`, () => {
      const { main, further, bugs } = choicesFor(defaultSetup(name));
      assert.deepEqual(Object.keys(modelsEs[name]?.options ?? {}).sort(), namesOf([...main, ...further]));
      assert.deepEqual(Object.keys(modelsEs[name]?.bugs ?? {}).sort(), namesOf(bugs));
    });
});
