import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { UsageError } from '../../../harness/contract/exit.ts';
import { catalogue } from '../../../harness/contract/messages/catalogue.ts';
import {
  errorIn,
  joined,
  localized,
  message,
  phrase,
  phraseIn,
  rewritten,
  withCoded,
  type Phrase,
} from '../../../harness/contract/messages/index.ts';
import {
  deserializeError,
  serializeError,
  type SerializedError,
} from '../../../harness/engine/workerProtocol.ts';

describe('a message', () => {
  const hint = message('did-you-mean', { name: 'raft' });

  it('is translated after a trip through JSON, with the messages inside it', () => {
    const stored = JSON.parse(JSON.stringify(joined(['rfat', hint], ': '))) as Phrase;
    assert.equal(phraseIn(stored, 'en'), 'rfat: did you mean raft?');
    assert.equal(phraseIn(stored, 'es'), 'rfat: ¿querías decir raft?');
  });

  it('stays English if its code or arguments are unknown', () => {
    for (const code of ['from-the-future', 'constructor', 'joined'])
      assert.equal(phraseIn({ code, args: {}, text: 'as stored' }, 'es'), 'as stored');
  });

  it('translates only the texts of the object that lists it', () => {
    const data = { own: withCoded({ reasons: [hint, 'other'] }), printed: hint.text };
    const { own, printed } = localized(data, 'es');
    assert.deepEqual(own.reasons, ['¿querías decir raft?', 'other']);
    assert.equal(printed, 'did you mean raft?');
  });

  it('stays listed only while a field has its text', () => {
    const first = withCoded({ why: hint });
    assert.deepEqual(withCoded({ ...first, count: 1 }), { why: hint.text, count: 1, coded: [hint] });
    assert.deepEqual(withCoded({ ...first, why: 'other' }), { why: 'other' });
  });

  it('keeps no trace of a path that was shortened', () => {
    const long = phrase`proto: ${message('no-file', { file: '/class/ana/kv.proto' })}`;
    const short = rewritten(long, (text) => text.replace('/class/ana/', ''));
    assert.equal(phraseIn(short, 'es'), 'proto: no existe el archivo kv.proto');
    assert.doesNotMatch(JSON.stringify(short), /class/);
  });

  it('stays with an error that a worker sends', () => {
    const sent = JSON.parse(JSON.stringify(serializeError(new UsageError(hint)))) as SerializedError;
    assert.equal(errorIn(deserializeError(sent), 'es'), '¿querías decir raft?');
  });

  it('leaves an error its English text', () => {
    const error = new UsageError(hint);
    assert.equal(error.message, 'did you mean raft?');
    assert.equal(errorIn(error, 'es'), '¿querías decir raft?');
  });
});

describe('the catalogue', () => {
  it('has each code of each area exactly once', () => {
    const folder = 'harness/contract/messages/areas';
    const source = readdirSync(folder)
      .map((file) => readFileSync(`${folder}/${file}`, 'utf8'))
      .join('\n');
    const codes = [...source.matchAll(/^ {2}'?([\w.-]+)'?: (?:entry|wordless)\b/gm)].map(([, code]) => code!);
    assert.deepEqual(codes.sort(), Object.keys(catalogue).sort());
  });
});

describe('a causal write without dependencies', () => {
  it('is described by a whole sentence', () => {
    const write = message('causal-write', { sequence: 1, origin: 'n1', key: 'x', dependencies: '' });
    assert.match(phraseIn(write, 'en'), /depends on no other write$/);
    assert.match(phraseIn(write, 'es'), /que no depende de ninguna otra$/);
  });
});
