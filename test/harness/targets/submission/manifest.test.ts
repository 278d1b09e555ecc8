import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../../../harness/contract/exit.ts';
import { manifestProblems, readSubmission } from '../../../../harness/targets/submission/manifest.ts';
import { models } from '../../../../nodes/index.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import { english } from '../../../english.ts';

describe('submission.json', () => {
  const folder = temporaryFolder();
  const needed = { name: 'team-7', model: 'eventual', run: ['./node', '{port}'] };

  const rejectionOf = (manifest: unknown): string => {
    const text = typeof manifest === 'string' ? manifest : JSON.stringify(manifest);
    writeFileSync(join(folder(), 'submission.json'), text);
    return rejectionAt(folder());
  };
  const rejectionAt = (path: string): string => {
    try {
      readSubmission(path, models);
    } catch (error) {
      assert.ok(error instanceof UsageError, String(error));
      return error.message;
    }
    return assert.fail('the manifest was accepted');
  };

  it('needs a name, a model and a command', () => {
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(needed));
    const { manifest, folder: where } = readSubmission(folder(), models);
    assert.deepEqual(manifest, needed);
    assert.equal(where, folder());
    for (const name of ['name', 'model', 'run']) {
      assert.match(
        rejectionOf({ ...needed, [name]: undefined }),
        new RegExp(`the object is missing '${name}'`),
      );
    }
  });

  it('for a Maelstrom program cannot be graded, and the error suggests jepsen', () => {
    assert.match(
      rejectionOf({ name: 'gossip', transport: 'Maelstrom' }),
      /npm run jepsen -- --submission \//,
    );
  });

  it('that is missing is reported with an example and the files found', () => {
    mkdirSync(join(folder(), 'src'));
    writeFileSync(join(folder(), 'main.py'), '');
    assert.match(rejectionAt(folder()), /has no submission\.json; found: main\.py, src\n.*\n.*"team-7"/);
    assert.match(rejectionAt(join(folder(), 'nowhere')), /nowhere is not a folder/);
    assert.match(rejectionAt(join(folder(), 'main.py')), /main\.py is not a folder/);
  });

  it('shows an example, and every problem at once', () => {
    const message = rejectionOf({
      ...needed,
      run: ['./node', '{prt}'],
      env: { PEERS: '{peerPort}', ORDEAL_CLUSTER: 'mine', ORDEAL_NODE: 'n9' },
      stdin: '{x}',
      options: { syncInteval: 1, resolve: 'mine' },
      ports: [5001],
      api: { operations: { reed: null, cas: { path: '/c/{ky}' }, read: { path: '/r/{key}' } } },
    });
    for (const part of [
      'no option "syncInteval"; did you mean "syncInterval"?',
      'option "resolve" must be one of lww, siblings, not "mine"',
      'run has an unknown placeholder {prt}; did you mean {port}?',
      'env.PEERS has an unknown placeholder {peerPort}; did you mean {peerPorts}?',
      'stdin has an unknown placeholder {x}; expected one of {id} {index}',
      'ports has length 1, but needs one entry for each of 3 nodes',
      'env.ORDEAL_NODE cannot be set',
      'env.ORDEAL_CLUSTER cannot be set: Ordeal uses it to find its processes',
      'api.operations.reed is not a known operation; did you mean read?',
      'api.operations.cas needs a "method"',
      'api.operations.cas has an unknown placeholder {ky}; did you mean key?',
      'example:',
    ])
      assert.ok(message.includes(part), `${part} in\n${message}`);
    assert.doesNotMatch(message, /operations\.read /);
  });

  it('rejects operations without their placeholders or result', () => {
    const problemsOf = (model: string, operations: object): string =>
      rejectionOf({ ...needed, model, api: { operations } });
    const incomplete = problemsOf('eventual', {
      raed: { path: '/r/{key}' },
      read: { path: '/value', result: null },
      write: { path: '/put/{key}', body: { value: 1 } },
      enqueue: { method: 'POST', path: '/queue' },
    });
    for (const part of [
      'api.operations.raed is not a known operation; did you mean read?',
      'api.operations.read must use {key} in its path or body; otherwise the program never receives it',
      'api.operations.read needs "result"',
      'api.operations.write must use {value}',
      'api.operations.enqueue must use {key}',
      'api.operations.enqueue must use {value}',
    ])
      assert.ok(incomplete.includes(part), `${part} in\n${incomplete}`);
    assert.doesNotMatch(incomplete, /write must use \{key\}/);
    const good = [
      { model: 'eventual', operations: { write: { body: { '{key}': '{value}' } } } },
      { model: 'raft', operations: { transfer: { body: { txn: ['{from}', '{to}', '{-amount}'] } } } },
      { model: 'raft', operations: { balances: { body: { of: ['{each accounts}', '{each}'] } } } },
      {
        model: 'raft',
        operations: { balances: { method: 'GET', path: '/balances', body: null, result: '' } },
      },
      { model: 'crdt', operations: { count: { path: '/total' }, increment: { body: { by: '{amount}' } } } },
      { model: 'crdt', options: { type: 'or-set' }, operations: { elements: { path: '/sets/{key}' } } },
    ];
    for (const { model, operations, options = {} } of good) {
      const manifest = { ...needed, model, options, api: { operations } } as unknown as Manifest;
      assert.deepEqual(english(manifestProblems(manifest, models)), []);
    }
  });

  it('suggests the closest model, and validates the rest against it', () => {
    const message = rejectionOf({ ...needed, model: 'quorums', options: { s: 1 }, run: ['x', '{option.q}'] });
    assert.match(
      message,
      /did you mean "quorum"\?[^]*quorum has no option "s"[^]*unknown placeholder \{option\.q\}/,
    );
    const strange = rejectionOf({ ...needed, model: 'my own', run: ['{option.r}', '{prt}'] });
    assert.match(strange, /available models: raft, /);
    assert.match(strange, /\{prt\}/);
    assert.doesNotMatch(strange, /option\.r/);
  });

  it('reports content problems even if other fields violate the schema', () => {
    const message = rejectionOf({
      ...needed,
      durabel: false,
      nodes: '3',
      deduplicates: 'False',
      run: 'python3 node.py --port {port}',
      env: { PORT: '{prot}' },
      options: { resolve: 'mine' },
    });
    for (const part of [
      "has an unknown field 'durabel'; did you mean 'durable'?",
      'nodes must be a whole number: 3, without quotes',
      'deduplicates must be true or false: false, without quotes',
      'run must be a list: ["python3","node.py","--port","{port}"]',
      'env.PORT has an unknown placeholder {prot}; did you mean {port}?',
      'option "resolve" must be one of lww, siblings',
    ])
      assert.ok(message.includes(part), `${part} in\n${message}`);
  });

  it('locates JSON syntax errors, and continues', () => {
    const message = rejectionOf(`{
  // our team
  "name": "team # 7, // it is",
  "model": "eventaul", # python
  "run": ["./node", "{port}",], /* the
  command */
}`);
    for (const part of [
      'line 2, column 3: JSON does not allow comments',
      'line 4, column 24: JSON does not allow comments',
      'line 5, column 29: JSON does not allow a trailing comma',
      'line 5, column 31: JSON does not allow a trailing comma',
      'line 5, column 33: JSON does not allow comments',
      'did you mean "eventual"?',
    ])
      assert.ok(message.includes(part), `${part} in\n${message}`);
    for (const [text, what] of [
      [`{ 'name': "x" }`, 'line 1, column 3: field names and strings need straight double quotes'],
      ['{ “name”: "x" }', 'field names and strings need straight double quotes'],
      ['{ name: "x" }', 'column 3: name must be in double quotes'],
      ['{\n"name": "x"\n"run": [] }', 'line 3, column 1: missing comma or colon before this position'],
      ['{ "durable": False }', 'use true, false and null in JSON'],
      ['{ "name": "x\n" }', 'column 11: this string is not closed on its line'],
      ['{ "name": "x" } }', 'column 17: unexpected character "}"'],
      ['{ "name": "x\ty" }', 'column 11: this string contains a tab'],
      ['{ "run": ["a]", "b" }', 'column 21: missing ] before this position'],
      ['['.repeat(50_000), 'nested too deeply'],
      ['{ "env": { "A": "b" ] }', 'column 21: missing } before this position'],
    ] as const)
      assert.ok(rejectionOf(text).includes(what), `${what} in\n${rejectionOf(text)}`);
  });

  it('is found with other capitalization, in the only subfolder, or by its path', () => {
    const text = JSON.stringify(needed);
    const inner = join(folder(), 'team-7');
    mkdirSync(inner);
    writeFileSync(join(inner, 'Submission.JSON'), Buffer.from(`\uFEFF${text}`, 'utf16le'));
    for (const path of [folder(), inner, join(inner, 'Submission.JSON')])
      assert.deepEqual(readSubmission(path, models), { folder: inner, manifest: needed });
    mkdirSync(join(folder(), 'team-8'));
    writeFileSync(join(folder(), 'team-8', 'submission.json'), text);
    assert.match(rejectionAt(folder()), /several of its subfolders do\. .* --submission \S+team-7/);
    writeFileSync(join(folder(), 'submission.jsn'), text);
    const other = join(folder(), 'other');
    mkdirSync(other);
    writeFileSync(join(other, 'submision.json'), text);
    assert.match(rejectionAt(other), /if you meant submision\.json, rename it to submission\.json/);
  });

  describe('with a custom .proto', () => {
    const proto = `syntax = "proto3"; package node;
      service Proxy { rpc Leer(Lectura) returns (Respuesta); rpc Escribir(Escritura) returns (Respuesta);
        rpc Seguir(Lectura) returns (stream Respuesta); }
      message Lectura { string clave = 1; int32 numero = 2; } message Escritura { string clave = 1; string valor = 2; }
      message Respuesta { bool ok = 1; string valor = 2; }`;
    const read = { path: '/node.Proxy/Leer', body: { clave: '{key}' }, result: 'valor' };
    const write = { path: '/node.Proxy/Escribir', body: { clave: '{key}', valor: '{value}' } };
    const withProto = { ...needed, proto: 'node.proto', api: { operations: { read, write } } };
    beforeEach(() => writeFileSync(join(folder(), 'node.proto'), proto));

    it('maps operations to its methods', () => {
      const answers = { nothing: { ok: false } };
      for (const right of [
        withProto,
        { ...withProto, api: { operations: { read: { ...read, answers }, write } } },
      ]) {
        writeFileSync(join(folder(), 'submission.json'), JSON.stringify(right));
        assert.deepEqual(readSubmission(folder(), models).manifest, right);
      }
    });

    it('may take a result from a map', () => {
      const maps = 'map<string, string> textos = 3; map<int64, Escritura> pares = 4; bool ok';
      writeFileSync(join(folder(), 'node.proto'), proto.replace('bool ok', maps));
      const withResult = (result: string) => ({
        ...withProto,
        api: { operations: { read: { ...read, result }, write } },
      });
      for (const right of ['textos.k', 'pares.1.valor'].map(withResult)) {
        writeFileSync(join(folder(), 'submission.json'), JSON.stringify(right));
        assert.deepEqual(readSubmission(folder(), models).manifest, right);
      }
      assert.match(
        rejectionOf(withResult('textos.k.value')),
        /textos has type string, which has no field value/,
      );
    });

    it('reports every missing method and field, and every unsuitable type', () => {
      const message = rejectionOf({
        ...withProto,
        options: { x: 1 },
        api: {
          operations: {
            read: { ...read, path: '/Proxy/Leer' },
            write: { ...write, body: { clabe: '{key}', valor: '{value}' }, answers: { ok: { oc: true } } },
            dequeue: { ...read, body: { numero: '{key}' }, result: 'ok', statuses: { ok: [200] } },
            enqueue: { ...write, path: '/node.Proxy/Seguir' },
          },
          leader: { method: 'GET', path: '/leader' },
        },
      });
      for (const part of [
        'no option "x"',
        'read.path: there is no method /Proxy/Leer (did you mean /node.Proxy/Leer?); available methods: /node.Proxy/Leer, /node',
        'write.body: Escritura has no field clabe (did you mean clave?); it has clave, valor',
        'write: Respuesta has no field oc (did you mean ok?); it has ok, valor',
        'dequeue.body: numero is int32, which cannot hold k1',
        'dequeue.result: ok has type bool, which cannot hold a written value',
        'dequeue.statuses applies only to HTTP',
        'enqueue.path: /node.Proxy/Seguir is a streaming method',
        'api.leader applies only to HTTP',
      ])
        assert.ok(message.includes(part), `${part} in ${message}`);
    });

    it('needs the file, gRPC, and at least one operation', () => {
      for (const [wrong, word] of [
        [{ ...withProto, proto: 'nodo.proto' }, 'proto: there is no file nodo.proto'],
        [{ ...withProto, proto: 'node.txt' }, 'proto must match'],
        [{ ...withProto, transport: 'http' }, 'remove "transport": "http"'],
        [
          { ...withProto, api: undefined },
          'api must map operations to the methods of node.proto (/node.Proxy/Leer',
        ],
        [{ ...withProto, api: 'escribir' }, 'when proto is set; map operations to methods'],
        [
          { ...needed, transport: 'grpc', api: { operations: { read } } },
          'To use your own service, set "proto"',
        ],
      ] as const)
        assert.ok(rejectionOf(wrong).includes(word), `${word} in ${rejectionOf(wrong)}`);
    });
  });

  it('may name an API profile other than that of its model', () => {
    const storage = { ...needed, model: 'leader-follower' };
    const nearly = { profile: 'escribir', operations: { read: { path: '/valor/{key}' } } };
    for (const api of ['escribir', 'quorum', nearly] as const)
      assert.deepEqual(english(manifestProblems({ ...storage, api }, models)), []);
    assert.match(
      rejectionOf({ ...storage, api: 'escriber' }),
      /api escriber is unknown; did you mean escribir\?/,
    );
  });

  it('rejects malformed input without crashing', () => {
    for (const [wrong, word] of [
      ['{"name": ', 'line 1, column 10: unexpected end of file'],
      ['', 'the file is empty'],
      [[], 'must be an object'],
      [null, 'must be an object'],
      [{ ...needed, run: 'python3 node.py' }, 'run must be a list'],
      [{ ...needed, run: [] }, 'run must not be empty'],
      [{ ...needed, run: [1] }, 'run.0 must be a string'],
      [{ ...needed, nodes: 0 }, 'nodes must be at least 1'],
      [{ ...needed, nodes: 1.5 }, 'nodes must be a whole number'],
      [{ ...needed, readySeconds: '5' }, 'readySeconds must be a number'],
      [{ ...needed, transport: 'tcp' }, 'transport must be one of'],
      [{ ...needed, durable: 'no' }, 'durable must be true or false'],
      [{ ...needed, startOrder: ['nodes', 'nodes'] }, 'startOrder must not contain duplicates'],
      [{ ...needed, env: { 'A B': '' } }, 'property name'],
      [{ ...needed, name: 'a\nb' }, 'name must match'],
      [{ ...needed, rum: 1 }, "unknown field 'rum'"],
      [{ ...needed, api: { operations: { read: { path: 'no slash' } } } }, 'path must match'],
      [{ ...needed, leader: {} }, "leader is missing 'run'"],
    ] as const)
      assert.ok(rejectionOf(wrong).includes(word), `${word} in ${rejectionOf(wrong)}`);
    assert.match(rejectionOf('x'.repeat(2 ** 20 + 1)), /1048577 bytes/);
  });
});
