import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { DuplicateName, exactText, parseExactly } from '../../../harness/text/exactJson.ts';
import type { Json } from '../../../harness/base/json.ts';
import { agreesOn } from '../checkers/fuzz.ts';

/** Numbers in every notation, many of them equal or adjacent. */
const number = fc
  .tuple(
    fc.constantFrom('', '-'),
    fc.oneof(
      fc.constantFrom('0', '1', '10', '9007199254740992', '9007199254740993', '1700000000000000001'),
      fc.bigInt({ min: 0n, max: 2n ** 70n }).map(String),
    ),
    fc.constantFrom('', '.0', '.1', '.10', '.10000000000000001', '.00000000000000000000000000000000000001'),
    fc.constantFrom('', 'e0', 'E+2', 'e-2', 'e17', 'e-17', 'e300', 'e-300', 'e400', 'e-400'),
  )
  .map((parts) => parts.join(''));

/** The number as an integer, times ten to the 500. */
function scaled(text: string): bigint {
  const [, sign = '', whole = '', fraction = '', exponent = '0'] =
    /^(-?)(\d+)\.?(\d*)(?:[eE](.*))?$/.exec(text) ?? [];
  const value = BigInt(whole + fraction) * 10n ** BigInt(500 + Number(exponent) - fraction.length);
  return sign === '-' ? -value : value;
}

const value: fc.Arbitrary<Json> = fc.letrec<{ value: Json }>((tie) => ({
  value: fc.oneof(
    { depthSize: 'small' },
    fc.constantFrom<Json>(null, true, false, '', '1N', '5M', '-', '9007199254740993N', '9007199254740993NN'),
    fc.constantFrom('0.10000000000000001M', '0.10000000000000001N', '1e400M', '1e400MM', '1e400NM', '22/7'),
    fc.double({ noNaN: true, noDefaultInfinity: true }).map((double) => double + 0),
    fc.string({ unit: 'binary' }),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom('a', 'b', '1', '__proto__', '9007199254740993N'), tie('value'), {
      maxKeys: 3,
      noNullPrototype: true,
    }),
  ),
})).value;

describe('lossless JSON', () => {
  agreesOn(
    'parses two numbers to the same value if and only if they are equal',
    fc.tuple(number, number),
    ([a, b]) => {
      assert.equal(parseExactly(a) === parseExactly(b), scaled(a) === scaled(b));
    },
  );

  agreesOn('writes the number that it read', number, (text) => {
    assert.equal(scaled(exactText(parseExactly(text))), scaled(text));
  });

  agreesOn('reads what it wrote, whatever strings look like', value, (given) => {
    assert.deepEqual(parseExactly(exactText(given)), given);
  });

  agreesOn(
    'keeps distinct values distinct, even strings that look like numbers',
    fc.tuple(value, value),
    ([a, b]) => {
      const [first, second] = [a, b].map((each) => JSON.stringify(each));
      const [read, other] = [first, second].map((text) => JSON.stringify(parseExactly(text ?? '')));
      assert.equal(read === other, first === second);
    },
  );

  agreesOn(
    'rejects the same syntax errors as JSON.parse',
    fc
      .tuple(
        value,
        fc.nat(),
        fc.nat(2),
        fc.constantFrom('', ' ', '\n', '"', ',', ':', '[', '}', '\\', '0', 'e', '-', '.', '\f'),
      )
      .map(([given, place, length, inserted]) => {
        const text = JSON.stringify(given, null, 1);
        const at = place % (text.length + 1);
        return text.slice(0, at) + inserted + text.slice(at + length);
      }),
    (text) => {
      const outcome = (parse: (text: string) => unknown): string => {
        try {
          parse(text);
          return 'read';
        } catch (error) {
          return (error as Error).name;
        }
      };
      const found = outcome((given) => parseExactly(given));
      if (found !== 'DuplicateName') assert.equal(found, outcome(JSON.parse));
    },
  );

  it('keeps digits that a double would lose, with a Clojure suffix', () => {
    const cases: readonly (readonly [string, Json])[] = [
      ['9007199254740993', '9007199254740993N'],
      ['-9007199254740993.0', '-9007199254740993N'],
      ['0.10000000000000001', '0.10000000000000001M'],
      ['1e400', '1e400M'],
      ['1700000000000000000', 1.7e18],
      ['1.50', 1.5],
      ['"9007199254740993N"', '9007199254740993NN'],
      ['"9007199254740993"', '9007199254740993'],
      ['"5N"', '5N'],
    ];
    for (const [text, expected] of cases) assert.equal(parseExactly(text), expected);
  });

  it('rejects an object with a duplicate field', () => {
    for (const text of ['{"a":1,"a":1}', '[{"b":{"a":1,"\\u0061":2}}]', '{"__proto__":1,"__proto__":2}'])
      assert.throws(() => parseExactly(text), DuplicateName);
  });

  it('parses only the requested fields losslessly', () => {
    const text = '{"a":9007199254740993,"b":[9007199254740993,"9007199254740993N"],"c":"9007199254740993N"}';
    const members = new Set(['b']);
    const read = parseExactly(text, members);
    const expected = { a: 2 ** 53, b: ['9007199254740993N', '9007199254740993NN'], c: '9007199254740993N' };
    assert.deepEqual(read, expected);
    assert.equal(exactText(read, members), text.replace('993', '992'));
  });
});
