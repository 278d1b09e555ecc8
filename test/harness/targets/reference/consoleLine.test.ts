import assert from 'node:assert/strict';
import { continuePrompt, helpText, parseLine } from '../../../../harness/targets/reference/consoleLine.ts';
import { nodeId } from '../../../../harness/base/ids.ts';

const [n1, n2, n3] = [nodeId(1), nodeId(2), nodeId(3)];

describe('the console parser', () => {
  for (const [line, command] of [
    ['read k', { kind: 'ask', action: { kind: 'read', key: 'k' }, at: null }],
    ['read k @2', { kind: 'ask', action: { kind: 'read', key: 'k' }, at: n2 }],
    ['write k 5', { kind: 'ask', action: { kind: 'write', key: 'k', value: 5 }, at: null }],
    ['write k hello', { kind: 'ask', action: { kind: 'write', key: 'k', value: 'hello' }, at: null }],
    ['write k @2', { kind: 'ask', action: { kind: 'write', key: 'k', value: '@2' }, at: null }],
    [
      '  cas  k null {"a":1} ',
      { kind: 'ask', action: { kind: 'cas', key: 'k', from: null, to: { a: 1 } }, at: null },
    ],
    ['append k 1', { kind: 'ask', action: { kind: 'txn', txn: [['append', 'k', 1]] }, at: null }],
    ['delete k', { kind: 'ask', action: { kind: 'delete', key: 'k' }, at: null }],
    ['increment -5 @2', { kind: 'ask', action: { kind: 'increment', key: 'counter', amount: -5 }, at: n2 }],
    ['count @2', { kind: 'ask', action: { kind: 'count', key: 'counter' }, at: n2 }],
    ['1 k 5', { kind: 'ask', action: { kind: 'write', key: 'k', value: 5 }, at: null, asClient: true }],
    ['2 k', { kind: 'ask', action: { kind: 'read', key: 'k' }, at: null, asClient: true }],
    ['kill 2', { kind: 'kill', node: n2 }],
    ['pause n2', { kind: 'pause', node: n2 }],
    ['transfer 2', { kind: 'transfer', node: n2 }],
    ['cut 1 2,3', { kind: 'cut', left: [n1], right: [n2, n3], mode: 'hold', oneWay: false }],
    ['cut 1,2 3 oneway reset', { kind: 'cut', left: [n1, n2], right: [n3], mode: 'reset', oneWay: true }],
    ['heal', { kind: 'heal' }],
    ['quit', { kind: 'quit' }],
    ['', { kind: 'nothing' }],
    ['PUT k 5 @2', { kind: 'ask', action: { kind: 'write', key: 'k', value: 5 }, at: n2 }],
    ['get K', { kind: 'ask', action: { kind: 'read', key: 'K' }, at: null }],
    ['partition 1 2', { kind: 'cut', left: [n1], right: [n2], mode: 'hold', oneWay: false }],
    ['Exit', { kind: 'quit' }],
  ] as const) {
    it(`parses: ${line}`, () => assert.deepEqual(parseLine(line), command));
  }

  for (const line of [
    'read',
    'read a b',
    '1 a b c',
    'increment',
    'increment x',
    'kill',
    'kill x',
    'kill 0',
    'heal 1',
    'cut 1',
    'cut 1 1',
    'cut 1 2 sideways',
  ]) {
    it(`shows the usage for: ${line}`, () => {
      const command = parseLine(line);
      assert.ok(command.kind === 'problem');
      assert.match(command.why, /^expected: /);
      assert.ok(helpText().includes(command.why.slice('expected: '.length)));
    });
  }

  it('offers only the commands that a model supports', () => {
    const help = helpText((need) => need === 'read' || need === 'write');
    assert.match(help, /^ {2}read KEY[^]*^ {2}kill NODE/m);
    assert.doesNotMatch(help, /^ {2}(cas|add|transfer)\b/m);
  });

  it('prompts for the missing arguments of a menu choice, one per line', () => {
    const key = parseLine('1');
    assert.ok(key.kind === 'prompt' && key.missing === 'key');
    const value = continuePrompt(key, ' k ');
    assert.ok(value.kind === 'prompt' && value.missing === 'value');
    const action = { kind: 'write', key: 'k', value: 'two words' };
    assert.deepEqual(continuePrompt(value, 'two words'), { kind: 'ask', action, at: null, asClient: true });
    assert.deepEqual(continuePrompt(value, ''), { kind: 'nothing' });
  });

  it('suggests a command for a typo', () => {
    assert.deepEqual(parseLine('wrte k 1'), {
      kind: 'problem',
      why: "unknown command 'wrte'. Did you mean 'write'? 'help' lists the commands.",
    });
    assert.ok(parseLine('constructor').kind === 'problem');
  });
});
