import assert from 'node:assert/strict';
import { Ajv } from 'ajv';
import { schemas } from '../../../harness/contract/schemas/validate.ts';

describe('the schemas of stored formats', () => {
  it('are valid JSON schemas', () => {
    const ajv = new Ajv();
    for (const [name, schema] of Object.entries(schemas))
      assert.equal(ajv.validateSchema(schema), true, `${name}: ${ajv.errorsText()}`);
  });
});
