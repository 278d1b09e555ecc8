import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { schemaProblems } from '../../harness/contract/schemas/validate.ts';
import { profiles } from '../../harness/client/profiles/index.ts';
import { failureWarnings } from '../../harness/results/failureWarnings.ts';
import { nodeId } from '../../harness/base/ids.ts';
import { describeNeverReady, type NeverReady } from '../../harness/runtime/process/readiness.ts';
import { manifestSchemaProblems, manifestProblems } from '../../harness/targets/submission/manifest.ts';
import { parseHandwritten } from '../../harness/targets/submission/handwrittenJson.ts';
import { models } from '../../nodes/index.ts';
import { translator } from '../../reports/story/catalog.ts';
import { catalogEs } from '../../reports/story/catalogEs.ts';
import { es } from '../../reports/story/es.ts';
import { gapInSpanish } from '../../reports/story/gapsEs.ts';

/** English words that never occur in a Spanish sentence. */
const english =
  /\b(the|is|it|of|and|was|were|with|has|have|by|from|after|before|there|this|that|does|did|not|must|missing|number|string)\b/;

const failure: NeverReady = {
  place: { node: nodeId(1), number: 1, host: '127.0.0.1', port: 5001, dataDirectory: '/', peers: [] },
  program: { command: ['node', 'x.mjs'], workingDirectory: '/x' },
  exit: null,
  printed: { text: '', file: 'stdout.log' },
  portProblem: 'none',
  listensOn: [],
  readyMs: 20_000,
};
const exit = { node: nodeId(1), processId: 1, signal: null, isUnexpected: true, stderrTail: '' };

describe('the translation of harness messages', () => {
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
    'port is taken': describeNeverReady({ ...failure, portProblem: 'taken' }),
    'exited with an error': describeNeverReady({ ...failure, exit: { ...exit, code: 1, broken: null } }),
    'exited with code 0': describeNeverReady({ ...failure, exit: { ...exit, code: 0, broken: null } }),
    'exceeded its memory limit': describeNeverReady({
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
      portProblem: 'another-port',
    }),
    'is not given its port': describeNeverReady({
      ...{ ...failure, exit: { ...exit, code: 1, broken: null } },
      portProblem: 'another-port',
    }),
    'lacks its file': describeNeverReady({
      ...{ ...failure, exit: { ...exit, code: 2, broken: null } },
      printed: { text: "can't open file 'x.py': [Errno 2]", file: 'stderr.log' },
    }).replace(/^ {4}.*$/m, ''),
    'invalid JSON': [
      '{"a": 1 "b"}',
      '{"a": [1}',
      '{"a": "\t"}',
      '{a: 1}',
      '{"a": 1,} // b',
      '{"a": True}',
      '{"a": 1',
      '',
    ]
      .flatMap((text) => parseHandwritten(text).syntaxErrors)
      .join('\n'),
    'fields of the wrong type': schemaProblems('submission', {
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
    'numbers in quotes': manifestSchemaProblems({ nodes: '3', durable: 'false', run: 'node x.mjs' }).join(
      '\n',
    ),
    'unknown fields': schemaProblems('submission', { name: 'x', modle: 'raft' }).join('\n'),
    'unknown names': manifestProblems(manifest, models).join('\n'),
    'a wrong api': manifestProblems(
      {
        ...{ name: 'x', model: 'raft', run: ['x'], ports: [5001], options: { raeds: 'lease', zzz: 1 } },
        api: { operations: { raed: {}, write: { path: '/put', body: {} } } },
      },
      models,
    ).join('\n'),
    'unknown verdicts': [
      'linearizable: no read returned a value, so nothing is proved',
      'linearizable: the check ran out of budget',
      'no-lost-writes: all final reads of k1 failed, so it is unknown whether acknowledged writes survived',
      'too little to check: no read (3 failed, 0 unknown) or cas (1 failed, 2 unknown) ever succeeded',
      'expectations: the test is inconclusive: write 1 on k at n1 (process 0, ops 0–1) was rejected (503)',
    ].join('\n'),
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
    it(`leaves no English in: ${what}`, () => {
      assert.notEqual(message, '');
      assert.doesNotMatch(es.translate(message), english);
    });

  it('covers every kind of missing evidence, with and without details', () => {
    const codes = [
      'no-fault',
      'no-success',
      'no-final',
      'no-write',
      'no-response',
      'no-restart',
      'no-situation',
      'no-failover',
    ] as const;
    const details = {
      operations: ['read'],
      keys: ['k1'],
      faults: ['kill'],
      nodes: ['n1', 'n2'],
      error: 'E42',
    };
    for (const code of codes) {
      assert.match(gapInSpanish({ code, text: 'the text', ...details }), /E42/);
      for (const more of [{}, details])
        assert.doesNotMatch(gapInSpanish({ code, text: 'the text', ...more }), english);
    }
  });

  it('translates messages that are composed of several phrases', () => {
    assert.equal(
      es.translate('x started, but exited when it received a request (n1 exited with code 1: Error: boom)'),
      'x arrancó, pero terminó al recibir una solicitud (n1 terminó con el código 1: Error: boom)',
    );
    assert.equal(
      es.translate('x does not handle write and read as submission.json describes'),
      'x no atiende escrituras ni lecturas como indica submission.json',
    );
  });

  it('keeps text that matches no template', () => {
    const printed = "    Error: Cannot find module 'x'\n\n  x";
    assert.equal(es.translate(printed), printed);
  });

  it("leaves a program's output unchanged, even if it resembles a template", () => {
    const output = '    No such file or directory\n    TypeError: key must be a string';
    assert.equal(
      es.translate(`  last lines that n1 printed:\n${output}\n  hint: timeout`),
      `  últimas líneas que escribió n1:\n${output}\n  pista: tiempo de espera agotado`,
    );
  });

  it('supports placeholders for text, numbers and nested phrases', () => {
    const translate = translator([
      ['{a} took {1} s: <b>', '{a} tardó {1} s: <b>'],
      ['it was busy', 'estaba ocupado'],
    ]);
    assert.equal(translate('  n1 took 5 s: it was busy'), '  n1 tardó 5 s: estaba ocupado');
    assert.equal(translate('n1 took five s: it was busy'), 'n1 took five s: it was busy');
  });
});

describe('the Spanish catalog', () => {
  const placeholder = /\{[a-z\d]\}|<[a-z]>/g;

  it('has only templates whose words occur in the source', () => {
    const source = ['harness', 'nodes', 'reports', 'workloads']
      .flatMap((root) =>
        readdirSync(root, { recursive: true, encoding: 'utf8' }).map((file) => join(root, file)),
      )
      .filter((file) => /\.tsx?$/.test(file) && !/(?:Es|\/es)\.ts$|node_modules/.test(file))
      .map((file) => readFileSync(file, 'utf8'))
      .join('\n')
      .replace(/^\s*(?:\/\/|\/?\*).*$/gm, '')
      .replace(/\\(['"\\])/g, '$1');
    // Messages are often assembled from clauses, so each clause is looked up separately.
    const stale = catalogEs
      .flatMap(([template]) => template.split(placeholder))
      .flatMap((part) => part.split(/[.;:?] /))
      .map((clause) => clause.replace(/^\W+|\W+$/g, ''))
      .filter((clause) => !source.includes(clause));
    assert.deepEqual(stale, []);
  });

  it('uses only placeholders that the English template has', () => {
    const wrong = catalogEs.filter(([template, spanish]) =>
      (spanish.match(placeholder) ?? []).some((name) => !template.includes(name)),
    );
    assert.deepEqual(wrong, []);
  });

  it('has no template that an earlier, more general one hides', () => {
    const hidden = catalogEs.filter((entry) => {
      const sample = entry[0].replace(placeholder, (name) => (/\d/.test(name) ? '7' : 'X'));
      return es.translate(sample) !== translator([entry])(sample);
    });
    assert.deepEqual(hidden, []);
  });
});
