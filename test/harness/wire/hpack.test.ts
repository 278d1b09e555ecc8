import assert from 'node:assert/strict';
import { encodeHeaders, HeaderDecoder, type Header } from '../../../harness/wire/hpack.ts';

function decodeAll(...blocks: readonly string[]): string[][] {
  const decoder = new HeaderDecoder();
  return blocks.map((hex) => decoder.decode(Buffer.from(hex, 'hex')).map((header) => header.join(' ')));
}

describe('HPACK', () => {
  it('decodes the requests of RFC 7541, appendix C.3 and C.4', () => {
    const first = [':method GET', ':scheme http', ':path /', ':authority www.example.com'];
    const expected = [
      first,
      [...first, 'cache-control no-cache'],
      [
        ':method GET',
        ':scheme https',
        ':path /index.html',
        ':authority www.example.com',
        'custom-key custom-value',
      ],
    ];
    const plain = [
      '828684410f7777772e6578616d706c652e636f6d',
      '828684be58086e6f2d6361636865',
      '828785bf400a637573746f6d2d6b65790c637573746f6d2d76616c7565',
    ];
    const compressed = [
      '828684418cf1e3c2e5f23a6ba0ab90f4ff',
      '828684be5886a8eb10649cbf',
      '828785bf408825a849e95ba97d7f8925a849e95bb8e8b4bf',
    ];
    assert.deepEqual(decodeAll(...plain), expected);
    assert.deepEqual(decodeAll(...compressed), expected);
  });

  it('evicts entries as in the responses of appendix C.6', () => {
    const tableOf256Bytes = '3fe101';
    const blocks = [
      `${tableOf256Bytes}488264025885aec3771a4b6196d07abe941054d444a8200595040b8166e082a62d1bff6e919d29ad171863c78f0b97c8e9ae82ae43d3`,
      '4883640effc1c0bf',
    ];
    const rest = [
      'cache-control private',
      'date Mon, 21 Oct 2013 20:13:21 GMT',
      'location https://www.example.com',
    ];
    assert.deepEqual(decodeAll(...blocks), [
      [':status 302', ...rest],
      [':status 307', ...rest],
    ]);
    assert.throws(() => decodeAll(...blocks, 'c2'), /no header with index 66/);
  });

  it('reads what it writes, at every boundary of a length', () => {
    const headers = [0, 126, 127, 128, 254, 255, 20_000].map((length): Header => ['x', 'é'.repeat(length)]);
    assert.deepEqual(new HeaderDecoder().decode(encodeHeaders(headers)), headers);
  });

  it('rejects malformed blocks', () => {
    for (const hex of ['80', 'ff', '4105ab', '418100', '4184ffffffff', 'ffffffffffffff01'])
      assert.throws(() => decodeAll(hex), RangeError, hex);
  });
});
