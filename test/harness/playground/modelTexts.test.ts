import assert from 'node:assert/strict';
import { modelsEs } from '../../../harness/playground/modelsEs.ts';
import { models } from '../../../nodes/index.ts';
import { plantableBugs } from '../../../nodes/kernel/processConfig.ts';

const namesOf = (all: readonly { readonly name: string }[]): string[] => all.map(({ name }) => name).sort();

describe('the Spanish texts of a model', () => {
  for (const model of models)
    it(`cover exactly its options and bugs: ${model.name}`, () => {
      const { name, options } = model;
      assert.deepEqual(Object.keys(modelsEs[name]?.options ?? {}).sort(), namesOf(options));
      assert.deepEqual(Object.keys(modelsEs[name]?.bugs ?? {}).sort(), namesOf(plantableBugs(model)));
    });
});
