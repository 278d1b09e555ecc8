import assert from 'node:assert/strict';
import { definesHidden } from '../../../../harness/grading/rubrics/hiddenCopies.ts';

const original = 'export async function restart(t) {\n  assert.equal(await take(t), 2);\n}\n';
const hidden = { path: 'hidden.mjs', content: Buffer.from(original) };
const isFound = (text: string | Buffer, path = 'old.js'): boolean =>
  definesHidden({ path, content: Buffer.from(text) }, hidden, 'restart');

describe('a hidden function in a file that students get', () => {
  it('is recognised in other words, forms and encodings', () => {
    for (const text of [
      original.replace('2', '3'),
      Buffer.from(`\uFEFF${original.replaceAll('\n', '\r\n')}`, 'utf16le'),
      'export const restart: TestFunction = async ({ nodes: [a] }) => assert.ok(a);',
      'exports.restart = async function (test) { await test.nodes[0].request("GET", "/"); }',
      'export default { async restart(test) { const { nodes } = test; expect(nodes); } };',
      'module.exports = { "restart": async t => assert(t) };',
    ])
      assert.ok(isFound(text), text.toString());
    assert.ok(isFound('export function restart() {}', 'hidden.mjs'));
  });

  it("is not confused with a library's function, a call or a longer name", () => {
    for (const text of [
      'export function restart(server) { assert.ok(server.nodes); }',
      'export function restart(t) {\n  clearTimeout(t);\n}\nassert.ok(true);',
      'class Node { async restart() { assert.ok(this.nodes); } }',
      'def restart(t):\n    assert t.nodes',
      'await restart(t); assert.ok(t.nodes);',
      original.replace('restart', 'restarted'),
    ])
      assert.ok(!isFound(text), text);
  });
});
