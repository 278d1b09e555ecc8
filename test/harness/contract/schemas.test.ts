import assert from 'node:assert/strict';
import { Ajv } from 'ajv';
import { schemaProblems, schemas } from '../../../harness/contract/schemas/validate.ts';

describe('the schemas of stored formats', () => {
  it('are valid JSON schemas', () => {
    const ajv = new Ajv();
    for (const [name, schema] of Object.entries(schemas))
      assert.equal(ajv.validateSchema(schema), true, `${name}: ${ajv.errorsText()}`);
  });

  it('check a property of a manifest that earlier manifests lacked', () => {
    const manifest = { name: 'kv', model: 'raft', run: ['kv'] };
    assert.deepEqual(schemaProblems('submission', manifest), []);
    assert.match(schemaProblems('submission', { ...manifest, durabel: true }).join(), /durable/);
    assert.match(schemaProblems('submission', { ...manifest, nodes: 'three' }).join(), /nodes/);
  });

  it('refer to no property of a manifest, which a validator may omit', () => {
    assert.doesNotMatch(JSON.stringify(schemas.submission), /"\$ref":"#(\/properties|")/);
  });
});
