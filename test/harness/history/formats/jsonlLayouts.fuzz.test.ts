import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { HistoryBuilder } from '../../../../harness/history/columns/history.ts';
import { parseEvent } from '../../../../harness/history/eventText.ts';
import { unrecognised } from '../../../../harness/history/formats/canonicalJson.ts';
import { appendEvent, countIgnoredFields } from '../../../../harness/history/formats/jsonEvent.ts';
import { JsonlScanner } from '../../../../harness/history/formats/jsonlScanner.ts';
import { Unchecked } from '../../../../harness/history/formats/unchecked.ts';
import { agreesOn } from '../../checkers/fuzz.ts';

const numbers = ['0', '1', '1.0', '-1', '-0', '2.5', '1767225600123456789', '1767225600.1234567'];
const texts = ['""', '"1"', '"a, b"', '"7N"', '"é"'];
const containers = ['[1,2]', '[1, 2]', '[1 2]', '["\\", ", "]"]', '{"a": [], "b": 1}', '{"b": 1, "a": 2}'];
const anything = fc.constantFrom('null', 'true', 'false', ...numbers, ...texts, ...containers);
const otherName = fc.constantFrom(
  ...'index timeNs time key value error node k val result arg vaule Key old new leader term'.split(' '),
  ...'unknown swapped host latency_ms version source requestBody'.split(' '),
);

const line = fc
  .tuple(
    fc.constantFrom('0', '3', '"nemesis"'),
    fc.constantFrom('"invoke"', '"ok"', '"OK"', '":fail"', '"Info"'),
    fc.constantFrom('"read"', '"cas"', '"leader"', '"SCAN"'),
    fc.array(fc.tuple(otherName, anything), { maxLength: 4 }),
  )
  .chain(([process, type, f, others]) => {
    const fields = [...Object.entries({ process, type, f }), ...others];
    return fc.tuple(fc.shuffledSubarray(fields, { minLength: fields.length }), fc.constantFrom('', ' '));
  })
  .map(
    ([fields, space]) => `{${fields.map(([name, text]) => `"${name}":${space}${text}`).join(`,${space}`)}}`,
  );

function started(): HistoryBuilder {
  const builder = new HistoryBuilder();
  builder.append({ index: 0, timeNs: 0, process: 9, type: 'invoke', f: 'read', key: '1', value: null });
  return builder;
}

describe('the fast reader of JSON Lines in other layouts', () => {
  it('takes what Python writes, with fields of its own', () => {
    const text = '{"type": "ok", "f": "cas", "val": [1, 2], "process": 0, "host": "a", "time": 1.5}\r\n';
    assert.equal(new JsonlScanner(started()).take(Buffer.from(text), 0), text.length);
  });

  agreesOn('rounds a long time as JSON.parse does', fc.bigInt(10n ** 14n, 10n ** 19n), (time) => {
    const builder = started();
    new JsonlScanner(builder).take(
      Buffer.from(`{"process":0,"type":"invoke","f":"read","time":${time}}\n`),
      0,
    );
    assert.equal([...builder.build().ops()][1]?.timeNs, Number(time));
  });

  agreesOn('takes only lines that the slow path reads alike, without a warning', fc.array(line), (lines) => {
    const [fast, slow, unchecked] = [started(), started(), new Unchecked()];
    const scanner = new JsonlScanner(fast);
    for (const text of lines) {
      if (scanner.take(Buffer.from(`${text}\n`), 0) === unrecognised) continue;
      appendEvent(slow, parseEvent(text), (problem) => assert.fail(problem), text);
      countIgnoredFields(parseEvent(text), unchecked, 1);
    }
    const [found, expected] = [fast.build(), slow.build()];
    assert.deepEqual([...found.ops()], [...expected.ops()]);
    assert.equal(found.events.twoKeys, expected.events.twoKeys);
    assert.deepEqual(unchecked.warnings('f'), []);
  });
});
