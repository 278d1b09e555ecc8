import assert from 'node:assert/strict';
import { schemaProblems } from '../../harness/contract/schemas/validate.ts';
import { profiles } from '../../harness/client/profiles/index.ts';
import { failureWarnings } from '../../harness/run/failureWarnings.ts';
import { nodeId } from '../../nodes/kernel/ids.ts';
import { describeNeverReady, type NeverReady } from '../../harness/runtime/process/readiness.ts';
import { formProblems, manifestProblems } from '../../harness/targets/submission/manifest.ts';
import { readHandwritten } from '../../harness/targets/submission/handwrittenJson.ts';
import { models } from '../../nodes/index.ts';
import { translator } from '../../reports/story/catalog.ts';
import { es } from '../../reports/story/es.ts';

/** What no Spanish sentence has. */
const english =
  /\b(the|is|it|of|and|was|were|with|has|have|by|from|after|before|there|this|that|does|did|not|must|lacks|number|string)\b/;

const failure: NeverReady = {
  place: { node: nodeId(1), number: 1, host: '127.0.0.1', port: 5001, dataDirectory: '/', peers: [] },
  program: { command: ['node', 'x.mjs'], workingDirectory: '/x' },
  exit: null,
  printed: { text: '', file: 'stdout.log' },
  portTrouble: 'none',
  listensOn: [],
  readyMs: 20_000,
};
const exit = { node: nodeId(1), processId: 1, signal: null, isUnexpected: true, stderrTail: '' };

describe('what the harness says in English', () => {
  const manifest = {
    name: 'x',
    model: 'evntual',
    run: ['node', '{prot}'],
    options: { syncInterval: 'soon' },
  };
  const messages: Readonly<Record<string, string>> = {
    'never listened': describeNeverReady(failure),
    'listens elsewhere': describeNeverReady({ ...failure, listensOn: [8080] }),
    'listens on another interface': describeNeverReady({ ...failure, listensOn: [5001] }),
    'has no port': describeNeverReady({ ...failure, portTrouble: 'taken' }),
    'ended by itself': describeNeverReady({ ...failure, exit: { ...exit, code: 1, broken: null } }),
    'ended well': describeNeverReady({ ...failure, exit: { ...exit, code: 0, broken: null } }),
    'took too much': describeNeverReady({
      ...failure,
      exit: { ...exit, code: null, broken: 'using more than 1024 MiB of memory' },
    }),
    'lacks a package': describeNeverReady({
      ...{ ...failure, exit: { ...exit, code: 1, broken: null } },
      printed: { text: "Cannot find package 'express'", file: 'stderr.log' },
    }).replace(/^ {4}.*$/m, ''),
    'opens another port': describeNeverReady({
      ...{ ...failure, exit: { ...exit, code: 1, broken: null } },
      program: { command: ['node', 'x.mjs', '5001'] },
      portTrouble: 'another-port',
    }),
    'is not told its port': describeNeverReady({
      ...{ ...failure, exit: { ...exit, code: 1, broken: null } },
      portTrouble: 'another-port',
    }),
    'lacks its file': describeNeverReady({
      ...{ ...failure, exit: { ...exit, code: 2, broken: null } },
      printed: { text: "can't open file 'x.py': [Errno 2]", file: 'stderr.log' },
    }).replace(/^ {4}.*$/m, ''),
    'no JSON': [
      '{"a": 1 "b"}',
      '{"a": [1}',
      '{"a": "\t"}',
      '{a: 1}',
      '{"a": 1,} // b',
      '{"a": True}',
      '{"a": 1',
      '',
    ]
      .flatMap((text) => readHandwritten(text).mistakes)
      .join('\n'),
    'members of another form': schemaProblems('submission', {
      nodes: 0,
      name: '',
      run: [],
      durable: 'no',
      readySeconds: '5',
      ports: [5001, 5001],
      env: { A: [] },
      options: { syncInterval: true },
      build: 'make',
      leader: {},
      api: 5,
      stdin: 5,
    }).join('\n'),
    'numbers in quotes': formProblems({ nodes: '3', durable: 'false', run: 'node x.mjs' }).join('\n'),
    'unknown members': schemaProblems('submission', { name: 'x', modle: 'raft' }).join('\n'),
    'unknown names': manifestProblems(manifest, models).join('\n'),
    'no success': failureWarnings(
      [
        { index: 0, timeNs: 0, process: 0, type: 'invoke', f: 'write', value: 1 },
        { index: 1, timeNs: 1, process: 0, type: 'info', f: 'write', value: 1, error: 'connection refused' },
      ],
      profiles['key-value'],
      () => ({ kind: 'write', key: 'k1', value: 1 }),
    ).join('\n'),
  };
  for (const [what, message] of Object.entries(messages))
    it(`is said in Spanish: ${what}`, () => {
      assert.notEqual(message, '');
      assert.doesNotMatch(es.said(message), english);
    });

  it('is said in Spanish whatever it is made of', () => {
    assert.equal(
      es.said('x started, but exited when it received a request (n1 exited with code 1: Error: boom)'),
      'x arrancó, pero terminó solo cuando se le preguntó (n1 terminó con el código 1: Error: boom)',
    );
    assert.equal(
      es.said('x does not handle write and read as submission.json describes'),
      'x no responde a escrituras ni a lecturas como dice su submission.json',
    );
  });

  it('is kept where no catalog has it, as what programs print', () => {
    const printed = "    Error: Cannot find module 'x'\n\n  x";
    assert.equal(es.said(printed), printed);
  });

  it('has gaps: for text, for numbers, and for phrases that are said elsewhere', () => {
    const say = translator([
      ['{a} took {1} s: <b>', '{a} tardó {1} s: <b>'],
      ['it was busy', 'estaba ocupado'],
    ]);
    assert.equal(say('  n1 took 5 s: it was busy'), '  n1 tardó 5 s: estaba ocupado');
    assert.equal(say('n1 took five s: it was busy'), 'n1 took five s: it was busy');
  });
});
