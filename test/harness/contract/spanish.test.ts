import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { profiles } from '../../../harness/client/profiles/index.ts';
import {
  inEnglish,
  inEveryLanguage,
  joined,
  phraseIn,
  type Phrase,
} from '../../../harness/contract/messages/index.ts';
import { storedPhrase, storedRefusal } from '../../../harness/contract/messages/stored.ts';
import { schemaMessages } from '../../../harness/contract/schemas/validate.ts';
import { failureWarnings } from '../../../harness/results/failureWarnings.ts';
import { nodeId } from '../../../harness/base/ids.ts';
import { describeNeverReady, type NeverReady } from '../../../harness/runtime/process/readiness.ts';
import { manifestSchemaProblems, manifestProblems } from '../../../harness/targets/submission/manifest.ts';
import { parseHandwritten } from '../../../harness/targets/submission/handwrittenJson.ts';
import { models } from '../../../nodes/index.ts';
import { stateText } from '../../../reports/data/stateText.ts';
import { englishWord } from '../../english.ts';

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
  const messages: Readonly<Record<string, Phrase>> = {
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
    }),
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
    }),
    'invalid JSON': joined(
      [
        '{"a": 1 "b"}',
        '{"a": [1}',
        '{"a": "\t"}',
        '{a: 1}',
        '{"a": 1,} // b',
        '{"a": True}',
        '{"a": 1',
        '',
      ].flatMap((text) => parseHandwritten(text).syntaxErrors),
      '\n',
    ),
    'fields of the wrong type': joined(
      schemaMessages('submission', {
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
      }),
      '\n',
    ),
    'numbers in quotes': joined(
      manifestSchemaProblems({ nodes: '3', durable: 'false', run: 'node x.mjs' }),
      '\n',
    ),
    'unknown fields': joined(schemaMessages('submission', { name: 'x', modle: 'raft' }), '\n'),
    'unknown names': joined(manifestProblems(manifest, models), '\n'),
    'a wrong api': joined(
      manifestProblems(
        {
          ...{ name: 'x', model: 'raft', run: ['x'], ports: [5001], options: { raeds: 'lease', zzz: 1 } },
          api: { operations: { raed: {}, write: { path: '/put', body: {} } } },
        },
        models,
      ),
      '\n',
    ),
    'no success': joined(
      failureWarnings(
        [
          { index: 0, timeNs: 0, process: 0, type: 'invoke', f: 'write', value: 1 },
          {
            index: 1,
            timeNs: 1,
            process: 0,
            type: 'info',
            f: 'write',
            value: 1,
            error: 'connection refused',
          },
        ],
        profiles['key-value'],
        () => ({ kind: 'write', key: 'k1', value: 1 }),
      ),
      '\n',
    ),
  };
  for (const [what, said] of Object.entries(messages))
    it(`leaves no English in: ${what}`, () => {
      assert.notEqual(said, '');
      // A program's own output is indented further.
      assert.doesNotMatch(phraseIn(said, 'es').replace(/^ {4}[^(].*$/m, ''), englishWord);
    });

  it('reads a failed start back from its text, as a history stores it', () => {
    for (const portProblem of ['none', 'taken', 'old-connections', 'another-port'] as const)
      for (const end of [null, { ...exit, code: 1, broken: null }]) {
        const said = describeNeverReady({ ...failure, portProblem, exit: end });
        assert.deepEqual(inEveryLanguage(storedPhrase(inEnglish(said))), inEveryLanguage(said));
      }
  });

  it('reads back the errors of operations, and keeps what the program said', () => {
    const errors = [
      'timeout',
      'connection broken: n1 crashed',
      'unusable response: 200 with error: timeout',
      '503 no leader',
    ];
    assert.deepEqual(
      errors.map((error) => phraseIn(storedPhrase(error), 'es')),
      [
        'tiempo de espera agotado',
        'conexión interrumpida: n1 cayó',
        'respuesta inutilizable: 200 con el error: timeout',
        '503 no leader',
      ],
    );
  });

  it("knows each refusal in the guests' sources that is more than a name", () => {
    const folder = 'harness/guests';
    const sources = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.(py|ts)$/.test(file))
      .map((file) => readFileSync(`${folder}/${file}`, 'utf8'));
    const call = /(?:\b(?:refuse|refusing|cannot_follow|unsupported)\(|\("unsupported", )f?(["'`])(.*?)\1/g;
    const refusals = [...sources.join('\n').matchAll(call)]
      .map(([, , text = '']) => text.replace('{{dataDir}}', '{dataDir}'))
      .filter((text) => text.includes(' '));
    assert(refusals.length > 40);
    assert.deepEqual(
      refusals.filter((text) => phraseIn(storedRefusal(text), 'es') === text),
      [],
    );
  });

  it('reads back the places of a refusal and of a crash', () => {
    assert.equal(
      phraseIn(storedRefusal('the gRPC option x (at a.py:2)'), 'es'),
      'la opción x de gRPC (en a.py:2)',
    );
    assert.equal(phraseIn(storedRefusal('os.fork (at a.py:2)'), 'es'), 'os.fork (en a.py:2)');
    assert.equal(
      phraseIn(storedPhrase('crashed with E\n  at n.mjs:1, column 7\n  at a.py:3 in f: x in y[1:2]'), 'es'),
      'falló con E\n  en n.mjs:1, columna 7\n  en a.py:3, dentro de f: x in y[1:2]',
    );
  });

  it("translates a lock's states, but no stored value", () => {
    assert.deepEqual(
      ['free, token 3', 'held by process 2', 'held by "a" 2 times', '"free"'].map((state) =>
        stateText(state, 'es'),
      ),
      ['libre, token 3', 'lo tiene el proceso 2', 'lo tiene "a" 2 veces', '"free"'],
    );
  });

  it("leaves a program's output unchanged, even if it resembles a message", () => {
    const output = '    timeout\n    connection refused';
    assert.equal(
      phraseIn(storedPhrase(`  last lines of output (x):\n${output}\n  hint: timeout`), 'es'),
      `  últimas líneas de la salida (x):\n${output}\n  pista: tiempo de espera agotado`,
    );
  });
});
