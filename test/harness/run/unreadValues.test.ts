import assert from 'node:assert/strict';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { routesIn } from '../../../harness/run/preflight/routes.ts';
import {
  keyNotSent,
  unreadWarnings,
  valuesIn,
  valuesInText,
  type Values,
} from '../../../harness/run/preflight/unreadValues.ts';
import type { Json } from '../../../harness/base/json.ts';
import { english } from '../../english.ts';

const manifest = { name: 'x', model: 'raft', run: ['x'] };
const op = (type: Op['type'], f: string, value: Json): Op => ({
  index: 0,
  timeNs: 0,
  process: 0,
  type,
  f,
  value,
});
/** A write of 5, then these reads. */
const historyOf = (...read: readonly Json[]): readonly Op[] => [
  op('invoke', 'write', 5),
  op('ok', 'write', 5),
  ...read.map((value) => op('ok', 'read', value)),
];
const reading = (...read: readonly Json[]): Values =>
  valuesIn(historyOf(...read), ({ value }) => ({ kind: 'write', key: 'k', value }));

describe('reads that are mapped wrongly', () => {
  it('return written values inside a text', () => {
    assert.match(
      valuesInText(manifest, reading(null, 'Value: 5'))?.explanation ?? '',
      /inside a longer text[^]*"Value: 5"/,
    );
  });

  it('are not confused with a store that returns garbage', () => {
    assert.equal(valuesInText(manifest, reading('Value: 6')), null);
    assert.equal(valuesInText(manifest, reading(5, 'Value: 5')), null);
  });

  it('find nothing because the program takes the key from the query', () => {
    const routes = routesIn("if path.startswith('/get'):\n  key = query.get('key')");
    assert.deepEqual(keyNotSent(manifest, keyValueProfile, reading(null), routes)?.suggestion, {
      api: { operations: { read: { path: '/get?key={key}' } } },
    });
    assert.equal(keyNotSent(manifest, keyValueProfile, reading(null, 5), routes), null);
  });

  it('are only a warning if the program may really have lost everything', () => {
    const profile = { ...keyValueProfile, isForeign: true };
    assert.equal(keyNotSent(manifest, profile, reading(null), routesIn("@app.route('/get/<key>')")), null);
    assert.match(
      english(unreadWarnings(historyOf(null), profile)).join(),
      /ever returned a value\. Check the read route \(GET \/get\/\{key\}\)/,
    );
    assert.deepEqual(english(unreadWarnings(historyOf(null, 5), profile)), []);
  });
});
