// Functions that the program in echo/ does not pass. A comment with a function's name marks the line that its ending names.
import assert from 'node:assert/strict';

/** @typedef {import('../../../harness/index.ts').TestContext} TestContext */

/** @param {TestContext} t @param {string} colour */
async function expectColour(t, colour) {
  const check = async () => assert.equal((await t.nodes[0].request('GET', '/colour')).text, colour); // expectColour
  await t.eventually(check, { withinMs: 0 });
}

/** @type {Record<string, import('../../../harness/index.ts').TestFunction>} */
const tests = {
  async forgets(t) {
    const [a, b] = t.nodes;
    await a.request('POST', '/save', { note: '<b>hi</b>' });
    await t.partition([b]);
    await a.request('POST', '/reach', 1);
    await t.heal();
    await a.request('POST', '/reach', 1);
    await a.kill();
    await a.request('GET', '/load');
    await t.sleep(100);
    await a.start({ emptyDisk: true });
    const check = async () => {
      assert.equal((await a.request('GET', '/load')).text, 'hi', 'a note must survive'); // forgets
    };
    await t.eventually(check, { withinMs: 500 });
  },

  async typo({ nodes: [a] }) {
    assert.ok((await a.request('GET', '/echo')).body.headrs.valueOf()); // typo
  },

  async shared(t) {
    await expectColour(t, 'red');
    await expectColour(t, 'blue'); // shared
  },

  async hasty({ nodes: [a] }) {
    const load = async () => (await a.request('GET', '/load')).text;
    await load();
    assert.equal(load(), 'nothing'); // hasty
  },

  async alone(t) {
    await t.partition([t.nodes[0]]);
    assert.equal((await t.nodes[0].request('POST', '/tell', 'hi')).text, 'told');
  },

  background(t) {
    for (const { name } of t.nodes) void Promise.resolve().then(() => assert.equal(name, 'n1')); // background
  },

  ownClient(t) {
    void fetch(t.nodes[0].url).then(() => setTimeout(() => assert.fail('late'), 100)); // ownClient
  },

  async hangs(t) {
    t.timeout(300);
    await t.sleep(1); // hangs
    await new Promise(() => undefined);
  },

  async loops(t) {
    await t.sleep(1);
    for (;;); // loops
  },

  exits() {
    process.exit(0); // exits
  },

  async badRestart({ nodes: [a] }) {
    await a.kill();
    await a.start({ env: { COLOUR: 'none' } });
  },
};

export default tests;
