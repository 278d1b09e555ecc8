/** Ways to forget an `await`, and to leave a request open on purpose. Each is run, so that its frames are V8's own. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { missingAwaitIn } from '../../../../harness/runtime/functions/missingAwait.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import { userFramesIn, type UserFrame } from '../../../../harness/runtime/watch/userPlace.ts';

const helpers = `
  const nodes = [a, a];
  const send = (node) => node.request();
  async function put(node) { return (await node.request()).status; }
  const putAll = () => Promise.all(nodes.map(put));
  const startAll = () => nodes.map(send);`;

/** The name of the function whose call lacks an `await`. */
function forgottenIn(body: string) {
  return withTemporaryFolder('ordeal-await-', async (folder) => {
    const filename = join(folder, 'tests.js');
    const source = `(async (a, assert) => {${helpers}\r\n\t${body}\n})`;
    writeFileSync(filename, source);
    const stacks: UserFrame[][] = [];
    const request = () => {
      stacks.push(userFramesIn(String(new Error().stack)).filter(({ path }) => path === filename));
      return Promise.resolve({ status: 200 });
    };
    const test = runInThisContext(source, { filename }) as (node: object, assert: object) => Promise<void>;
    await test({ request }, { equal: String, doesNotReject: String });
    assert.ok(stacks.some((frames) => frames.length > 0));
    return missingAwaitIn(stacks)?.name;
  });
}

describe('a missing await', () => {
  for (const [body, name] of [
    ['a.request();', 'request'],
    ['a\n.request()', 'request'],
    ['a?.request();', 'request'],
    ['await send(a); send(a);', 'send'],
    ['for (const node of nodes) put(node);', 'put'],
    ['putAll();', 'putAll'],
    ['const get = () => a.request().then(({ status }) => status); get();', 'get'],
    ['const get = (node) => (node ? put(node) : putAll()); get(a);', 'get'],
    ['let got = await send(a); got = send(a); assert.equal(got.status, 200);', 'send'],
    ['let got = put(a); assert.equal(got, 200); got = await put(a);', 'put'],
    ['{ const got = await put(a); } { const got = put(a); assert.equal(got, 200); }', 'put'],
    ['assert.equal(put(a) === 200, true);', 'put'],
    ['if (put(a)) return;', 'put'],
    ['assert.equal(!put(a), true);', 'put'],
    ['await send(a, `/${put(a)}`);', 'put'],
    ['const up = nodes.filter(async (node) => await put(node)); await put(up[0]);', 'filter'],
    ['const unused = a.request();', 'request'],
    ['const response = put(a); assert.equal(response.status, 200);', 'put'],
    ['const { status } = put(a);', 'put'],
    ['await put(a).status;', 'put'],
    ['assert.equal(put(a), 200);', 'put'],
    ['assert.equal([put(a), put(a)], []);', 'put'],
    ['assert.equal(nodes.map(put), []);', 'map'],
    ['nodes.forEach(async (node) => { await put(node); });', 'forEach'],
    ['await nodes.map((node) => put(node));', 'map'],
    ['Promise.all([put(a), put(a)]);', 'put'],
  ])
    it(`is found in ${JSON.stringify(body)}`, async () => assert.equal(await forgottenIn(body), name));

  for (const body of [
    'await putAll(); return put(a);',
    'const open = a.request(); await put(a); await open;',
    'let open; open = put(a); await open;',
    'const [one, other] = [put(a), put(a)]; await one; await other;',
    'const [first] = startAll(); await first;',
    'const all = startAll(); await all[0];',
    'const all = []; const start = () => { all.push(put(a)); }; start(); await Promise.all(all);',
    'const open = { a: put(a) }; await open.a;',
    'const open = put(a); await Promise.race([open, put(a)]);',
    'for await (const status of nodes.map(put)) assert.equal(status, 200);',
    'let isDone = false; put(a).then(() => (isDone = true));',
    'a.request().catch(String);',
    'const fire = () => a.request().catch(String); fire();',
    'put(a).then(String).finally(String);',
    'let open; const start = () => { open = put(a); }; start(); await open;',
    'let open; if (a) open = put(a); else open = send(a); if (open) await open;',
    'let open = put(a); open = open.then(String); await open;',
    'const all = {}; all.a = put(a); await all.a;',
    'const client = { find: () => put(a) }; await client.find(1);',
    'void put(a);',
    '(async () => { await put(a); })();',
    'await assert.doesNotReject(put(a));',
    'var one = put(a); var other = one; var one = other;',
  ])
    it(`is not seen in ${body}`, async () => assert.equal(await forgottenIn(body), undefined));
});
