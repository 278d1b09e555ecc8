import assert from 'node:assert/strict';
import { readPorcupineKv } from '../../../../harness/history/formats/porcupineKv.ts';
import { sourceOf } from './source.ts';

const read = (text: string): ReturnType<typeof readPorcupineKv> => readPorcupineKv('kv.txt', sourceOf(text));

describe("Porcupine's key–value logs", () => {
  it('have a key in every operation; a get of an unwritten key returns ""', () => {
    const { history } = read(
      '{:process 0, :type :invoke, :f :append, :key "0", :value "x 0 0 y"}\n' +
        '{:process 1, :type :invoke, :f :get, :key "7", :value nil}\n' +
        '{:process 1, :type :ok, :f :get, :key "7", :value ""}\n',
    );
    assert.deepEqual(
      [...history.ops()].map(({ process, type, f, key, value }) => [process, type, f, key, value]),
      [
        [0, 'invoke', 'append', '0', 'x 0 0 y'],
        [1, 'invoke', 'get', '7', null],
        [1, 'ok', 'get', '7', ''],
      ],
    );
    assert.equal(history.reading.nilRead, 'value');
  });

  it('may have other operations, and failures', () => {
    const { history } = read(
      '{:process 0, :type :invoke, :f :put, :key "0", :value 1}\n' +
        '{:process 0, :type :info, :f :put, :key "0", :value 1}\n' +
        '{:process 1, :type :invoke, :f :cas, :key "0", :value [1 2]}\n' +
        '{:process 1, :type :fail, :f :cas, :key "0", :value [1 2]}\n',
    );
    assert.deepEqual([...history.operations.outcome], [3, 2]);
  });

  for (const [name, text, message] of [
    ['no key', '{:process 0, :type :ok, :f :get, :value nil}', /kv\.txt:2: .* found one without a :key/],
    ['its end missing', '{:process 0, :type :ok, :f :get, :key "1"', /kv\.txt:2: .*end of the file/],
  ] as const)
    it(`rejects an operation with ${name}`, () =>
      assert.throws(
        () => read(`{:process 0, :type :invoke, :f :get, :key "0", :value nil}\n${text}\n`),
        message,
      ));
});
