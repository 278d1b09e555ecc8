import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { protoMethods } from '../../../harness/wire/grpcMethods.ts';
import { ProtoError, readProto } from '../../../harness/wire/protoFile.ts';
import { EncodingError } from '../../../harness/wire/protoMessages.ts';
import type { Json } from '../../../harness/base/json.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { english } from '../../english.ts';

describe('a custom .proto', () => {
  const folder = temporaryFolder();
  const save = (text: string, name = 'node.proto'): void => writeFileSync(join(folder(), name), text);
  /** The response of a server that echoes the message. */
  const echoed = (fields: string, body: Json): Json => {
    save(`syntax = "proto3"; package p; service Echo { rpc Say(M) returns (M); }
      enum Color { RED = 0; BLUE = 1; } message Inner { string text = 1; M outer = 2; } message M { ${fields} }`);
    const method = protoMethods(folder(), 'node.proto').get('/p.Echo/Say');
    assert.ok(method);
    return method.decodeResponse(method.request(body));
  };

  it('round-trips JSON values through string and bytes fields', () => {
    const values: readonly Json[] = [
      ...[1, -2.5, true, null, 'a', '', '5', '"a"', 'null', 'true', ' 5', '[1', 'é', '7N', '7NN'],
      ...['1700000000000000211N', [1, ['a', null]], { a: { b: 1 } }],
    ];
    for (const value of values.filter((each) => each !== null)) {
      assert.deepEqual(echoed('string v = 1;', { v: value }), { v: value });
      assert.deepEqual(echoed('bytes v = 1;', { v: value }), { v: value });
    }
  });

  it('keeps all digits of integers', () => {
    const fields = 'int64 a = 1; uint64 b = 2; sint32 c = 3; fixed64 d = 4; double e = 5;';
    const body = {
      a: '-9223372036854775807N',
      b: '18446744073709551615N',
      c: -5,
      d: 9007199254740991,
      e: 0.5,
    };
    assert.deepEqual(echoed(fields, body), body);
  });

  it('supports nested messages, repeated fields, maps and enums', () => {
    const fields =
      'Inner in = 1; repeated Inner ins = 2; map<string, int32> counts = 3; Color color = 4; optional int32 maybe = 5;';
    const empty = { text: '', outer: null };
    const body = { ins: [{ text: 'a' }], counts: { k1: 3 }, color: 'BLUE' };
    assert.deepEqual(echoed(fields, body), {
      in: empty,
      ins: [{ text: 'a', outer: null }],
      counts: { k1: 3 },
      color: 'BLUE',
      maybe: null,
    });
  });

  const methodWith = (fields: string) => {
    save(`syntax = "proto3"; service Echo { rpc Say(M) returns (M); } message M { ${fields} }`);
    return protoMethods(folder(), 'node.proto').get('/Echo/Say')!;
  };

  it('sends a default value that was given, and no other', () => {
    const method = methodWith('int32 a = 1; string b = 2; bool c = 3; int32 d = 4;');
    assert.equal(method.request({ a: 0, b: '', c: false }).toString('hex'), '080012001800');
  });

  it('skips an unknown field, but does not read one of another type as its default', () => {
    const method = methodWith('int32 a = 1; M inner = 2;');
    const decoded = (hex: string) => method.decodeResponse(Buffer.from(hex, 'hex'));
    assert.deepEqual(decoded('08051a0161'), { a: 5, inner: null });
    for (const hex of ['0a0161', '12030a0161']) assert.throws(() => decoded(hex), /M\.a is no int32/);
  });

  for (const [type, keys] of Object.entries({
    string: ['', '5', 'true', '7N', '__proto__'],
    bool: ['true', 'false'],
    sint32: ['0', '-2147483648'],
    int64: ['0', '-5', '12345678', '9007199254740993'],
    fixed64: ['0', '18446744073709551615'],
  }))
    it(`keeps the ${type} keys of a map`, () => {
      const counts = Object.fromEntries(keys.map((key, at) => [key, at]));
      assert.deepEqual(echoed(`map<${type}, int32> counts = 1;`, { counts }), { counts });
    });

  it('does not send a key that a map cannot hold as the default key', () => {
    const method = methodWith('map<int32, string> items = 1;');
    assert.throws(() => method.request({ items: { k1: 'a' } }), /items\.key is int32, which cannot hold k1/);
  });

  it("sends a map's defaults, and reads what is absent from an entry as the default", () => {
    const method = methodWith('map<string, int32> counts = 1;');
    assert.equal(method.request({ counts: { '': 0 } }).toString('hex'), '0a040a001000');
    assert.deepEqual(method.decodeResponse(Buffer.from('0a00', 'hex')), { counts: { '': 0 } });
  });

  it("does not read a map's key or value of another type as the default", () => {
    const method = methodWith('map<string, int32> counts = 1;');
    const decoded = (hex: string) => method.decodeResponse(Buffer.from(hex, 'hex'));
    assert.throws(() => decoded('0a060a016b120161'), /counts\.value is no int32/);
    assert.throws(() => decoded('0a0408011002'), /counts\.key is no string/);
    assert.throws(() => decoded('0801'), /M\.counts is no map/);
  });

  it('reads a message that is absent from an entry as an empty one', () => {
    const method = methodWith('map<string, M> inner = 1;');
    assert.deepEqual(method.decodeResponse(Buffer.from('0a030a016b', 'hex')), {
      inner: { k: { inner: {} } },
    });
  });

  it('gives a map and its values a length, even where other messages are delimited', () => {
    save(`edition = "2023"; option features.message_encoding = DELIMITED;
      service Echo { rpc Say(M) returns (M); } message M { map<string, M> inner = 1; }`);
    const method = protoMethods(folder(), 'node.proto').get('/Echo/Say')!;
    assert.equal(method.request({ inner: { k: {} } }).toString('hex'), '0a050a016b1200');
  });

  it('does not take the entry of a map for a type that is missing', () => {
    assert.throws(() => methodWith('map<string, LogEntry> Log = 1;'), /there is no type LogEntry$/);
  });

  it('may import a well-known file from two of its own', () => {
    const head = 'syntax = "proto3"; import "google/protobuf/empty.proto";';
    save(`${head} message M { google.protobuf.Empty nothing = 1; }`, 'other.proto');
    save(`${head} import "other.proto"; service S { rpc Get(google.protobuf.Empty) returns (M); }`);
    assert.deepEqual([...readProto(folder(), 'node.proto').keys()], ['/S/Get']);
  });

  it('reports values that a message cannot hold', () => {
    const fields = 'int32 a = 1; bool b = 2; Color c = 3; Inner d = 4; repeated int32 e = 5; uint64 f = 6;';
    const body = { a: 'k1', b: 1, c: 'GREEN', d: 'x', e: 1, f: -1, g: 1 };
    assert.throws(
      () => echoed(fields, body),
      (error) => {
        assert.ok(error instanceof EncodingError);
        assert.deepEqual(english(error.problems), [
          'a is int32, which cannot hold k1',
          'b is bool, which cannot hold 1',
          'c is one of RED, BLUE, which cannot hold GREEN',
          'd must be an object, because its protobuf type is Inner',
          'e is a repeated field, so it needs a list',
          'f is uint64, which cannot hold -1',
          'M has no field g (did you mean a?); it has a, b, c, d, e, f',
        ]);
        return true;
      },
    );
    assert.throws(() => echoed('int32 a = 1;', { a: 2 ** 31 }), /a is int32, which cannot hold 2147483648/);
  });

  it('may import files next to it, files in the submission folder, and well-known types', () => {
    mkdirSync(join(folder(), 'protos'));
    save('syntax = "proto3"; package q; message Key { string clave = 1; }', 'protos/keys.proto');
    save(
      'syntax = "proto3"; import "protos/keys.proto"; message Wrapped { q.Key key = 1; }',
      'wrapped.proto',
    );
    save(
      `syntax = "proto3"; import "keys.proto"; import "wrapped.proto"; import "google/protobuf/empty.proto";
       service S { rpc Ping(google.protobuf.Empty) returns (Wrapped); rpc Get(q.Key) returns (q.Key); }`,
      'protos/node.proto',
    );
    assert.deepEqual([...readProto(folder(), 'protos/node.proto').keys()], ['/S/Ping', '/S/Get']);
  });

  it('with an error is rejected with the line number', () => {
    const head = 'syntax = "proto3";\n';
    const rpc = (type: string): string => `service S {\n  rpc Get(${type}) returns (M);\n}\nmessage M {}\n`;
    for (const [text, problem] of [
      ['hello', /^node\.proto, line 1: illegal token 'hello'$/],
      [`${head}message A {\n  string a = 1\n}`, /^node\.proto, line 4: illegal token '\}'/],
      [`${head}message A {\n  string a = 1;\n`, /^node\.proto ends unexpectedly/],
      [`${head}message A { map<null, string> a = 1; }`, /^node\.proto, line 2: illegal type 'null'/],
      [`${head}message`, /^node\.proto ends unexpectedly/],
      [`${head}message A {\n  string a = 1;\n  string b = 1;\n}`, /^node\.proto, line 4: duplicate id 1/],
      [`${head}${rpc('N')}`, /^node\.proto, line 3: there is no type N; did you mean M\?$/],
      [
        `${head}message A {\n  strin a = 1;\n}`,
        /^node\.proto, line 3: there is no type strin; did you mean string\?$/,
      ],
      [`${head}import "else.proto";`, /^node\.proto, line 2: cannot find the import else\.proto$/],
    ] as const) {
      save(text);
      assert.throws(
        () => readProto(folder(), 'node.proto'),
        (error) => {
          assert.ok(error instanceof ProtoError, String(error));
          assert.match(error.message, problem);
          return true;
        },
      );
    }
    assert.throws(() => readProto(folder(), 'none.proto'), /^ProtoError: there is no file none\.proto$/);
  });
});
