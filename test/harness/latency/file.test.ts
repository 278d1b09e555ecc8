import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createPrng } from '../../../harness/base/prng.ts';
import { UsageError } from '../../../harness/contract/exit.ts';
import { settingsOf } from '../../../harness/engine/options.ts';
import { simReproLine, withDefaults } from '../../../harness/campaign/campaign.ts';
import { networkInFile, withoutFile } from '../../../harness/latency/file.ts';
import { legsBetween, networkNamed } from '../../../harness/latency/networks.ts';
import { sampleUs } from '../../../harness/latency/sample.ts';

const read = (content: string | Buffer, chosen?: string): string =>
  networkInFile('net', Buffer.from(content), chosen);
const json = (roundTripMs: unknown, regions = ['mumbai', 'pune', 'new york']): string =>
  JSON.stringify({ regions, roundTripMs });

const table = ',mumbai,pune,new york\nmumbai,0,6.5,190\npune,6.5,0,194\nnew york,190,194,0\n';
const name = 'regions:mumbai=0,pune=6.5/0,new york=190/194/0';

describe('a file of round trips', () => {
  const variations: Record<string, string | Buffer> = {
    CSV: table,
    'a title with the interval of the pings': `Pinged every 30 seconds\n${table}`,
    JSON: json(JSON.parse('[[0, 6.5, 190], [6.5, null, "194 ms"], [190, 194, "-"]]')),
    'a triangle in JSON': json([[], [6.5], [190, 194]]),
    'a byte order mark and CRLF': `\uFEFF${table.replaceAll('\n', '\r\n')}`,
    'UTF-16 with tabs': Buffer.from(`\uFEFF${table.replaceAll(',', '\t')}`, 'utf16le'),
    'semicolons and decimal commas': `sep=;\n${table.replaceAll(',', ';').replaceAll('.', ',')}`,
    'three decimal commas': ';mumbai;pune;new york\nmumbai;0,000;6,500;190,000\npune;;;194,000',
    'quotes and units': table.replace(/[\d.]+/g, '"$& ms"').replaceAll('new york', '"new york"'),
    'a title and a corner label': `Round trips\n\nfrom \\ to (ms)${table}`,
    'blank lines and trailing separators': table.replaceAll('\n', ',,\n\n,,,\n'),
    'units in the headings': table.replace('pune', 'pune (ms)'),
    'a margin': table.replace(/^(?=.)/gm, ','),
    'no corner': table.slice(1),
    'no row labels': 'mumbai,pune,new york\n0,6.5,190\n6.5,0,194\n190,194,0',
    'a dashed diagonal': table.replaceAll(',0', ',—'),
    'the upper triangle': ',mumbai,pune,new york\nmumbai,,6.5,190\npune,,,194',
    'the lower triangle': ',mumbai,pune,new york\nmumbai\npune,6.5\nnew york,190,194',
    'other rows, case and spaces':
      ', Mumbai ,PUNE,New  York\nNewYork,190,194,\npune,6.5,,194\nmumbai,,6.5,190',
    asymmetry: table.replace('6.5,190', '6,188').replace('pune,6.5', 'pune,7').replace('k,190', 'k,192'),
    Markdown: '| |mumbai|pune|new york|\n|--|:-:|--|--|\n|**mumbai**| |6.5|190|\n|**pune**|6.5| |194|',
  };
  for (const [what, content] of Object.entries(variations))
    it(`is the same network with ${what}`, () => assert.equal(read(content), name));

  const mistakes: Record<string, readonly [string, RegExp]> = {
    'a missing pair': [table.replaceAll('194', ''), /cell C4 \(new york to pune\): .* missing/],
    'a duplicate column': [table.replace('pune', 'Mumbai'), /cell C1: .* already in cell B1/],
    'a duplicate row': [`${table}pune,1,2,3`, /cell A5: .* already in cell A3/],
    'a misspelled row': [table.replace('\npune', '\npuna'), /cell A3: 'puna' is not among the columns/],
    text: [table.replace('190', 'slow'), /cell D2 \(mumbai to new york\): expected a number.*'slow'/],
    'a negative number': [table.replace('190', '-190'), /cell D2 .* negative/],
    zero: [table.replaceAll('190', '0'), /cell B4 .* 0 ms/],
    'a thousands separator': [table.replaceAll('190', '"1,200"'), /cell B4 .* Write 1200 or 1\.2$/],
    'an unquoted comma': [table.replace('190', '1,200'), /cell E2: '200' has no region/],
    'a shifted row': [',a,b\na\nb,1,200', /cell C3 \(b to b\)/],
    'directions that disagree': [table.replace('190', '19'), /cell B4 .* 19 ms .* cell D2/],
    'seconds in a title': [`Round trip (seconds)\n${table}`, /line 1: expected round trips in ms/],
    'one-way delays': [`one-way ms${table}`, /cell A1: expected round trips/],
    'an escape sequence': [table.replaceAll('pune', '\u001B[2Jx'), /cell C1: the region '\\u\{1b\}\[2Jx'/],
    'a short row': [json([[0, 6, 9], [6, 0], []]), /roundTripMs\[1\] \(from 'pune'\): expected a list of 3/],
    'text in JSON': [json([[], [true], [1, 2]]), /roundTripMs\[1\]\[0\] \(pune to mumbai\)/],
    'decreasing percentiles': ['{"oneWayMs": {"p99": 1, "p50": 8}}', /'p99': 1 ms is less than .*'p50'/],
    'an unknown percentile': ['{"oneWayMs": {"p50": 1, "mean": 8}}', /'mean': expected a percentile/],
    'an array': ['[1]', /expected \{"regions"/],
    nothing: ['', /expected JSON, or a table/],
  };
  for (const [what, [content, message]] of Object.entries(mistakes))
    it(`rejects ${what}`, () =>
      assert.throws(
        () => read(content),
        (error) => error instanceof UsageError && (assert.match(error.message, message), true),
      ));

  it('says that the names of rows belong in the first column', () => {
    assert.throws(() => read('a,b,from\n0,5,a\n5,0,b'), /in the last column; move them to the first/);
  });

  it('reads only the chosen regions, in their order', () => {
    const chosen = read(table.replaceAll('194', '?'), 'New York,mumbai,newyork');
    assert.deepEqual(networkNamed(chosen).places, ['new york', 'mumbai', 'new york']);
    assert.throws(() => read(table, 'paris'), /'paris' is not among the columns/);
  });

  it('chooses a region by a part of its name, if only one has it', () => {
    const long = ',US (Ohio) us-east-2,US (Oregon) us-west-2\nUS (Ohio) us-east-2,,50';
    assert.equal(read(long, 'oregon,us-east-2'), 'regions:us (oregon) us-west-2=0,us (ohio) us-east-2=50/0');
    assert.throws(() => read(long, 'us'), /'us' is not among the columns/);
  });

  it('keeps any region name as text', () => {
    const regions = ['__proto__', '<b>=1+1, 5%2c', 'constructor'];
    const network = networkNamed(read(json([[4], [10, 4], [20, 30, 4]], regions)));
    assert.deepEqual(network.places, regions);
    assert.deepEqual(networkNamed(network.name), network);
    assert.deepEqual(
      (['n2', 'n3', 'n4'] as const).map((to) => legsBetween(structuredClone(network), 'n1', to).other),
      [5, 10, 2].map((ms) => ({ kind: 'exponential', minMs: ms * 0.98, meanMs: ms * 0.02 })),
    );
  });

  it('is replaced by its figures in the options of every command', () => {
    const folder = mkdtempSync(join(tmpdir(), 'latency-'));
    const latency = join(folder, 'My net.csv');
    try {
      writeFileSync(latency, table);
      assert.equal(settingsOf({ latency }).latency, name);
      assert.ok(
        simReproLine(withDefaults({ latency }), { seed: 1, profile: undefined }).includes(`'${name}'`),
      );
      assert.equal(withoutFile(`${latency}:pune,mumbai`), 'regions:pune=0,mumbai=6.5/0');
      writeFileSync(latency, ' '.repeat(2 << 20));
      assert.throws(() => withoutFile(latency), /at most 1 MB/);
    } finally {
      rmSync(folder, { recursive: true });
    }
    assert.throws(() => withoutFile(latency), /My net.csv' does not exist/);
    for (const other of [name, 'WAN', '0.5ms', '100', 'typo']) assert.equal(withoutFile(other), other);
  });
});

describe('a file of percentiles', () => {
  const samplesOf = (oneWayMs: object, length: number): number[] => {
    const { other } = legsBetween(networkNamed(read(JSON.stringify({ oneWayMs }))), 'n1', 'n2');
    const prng = createPrng(1);
    return Array.from({ length }, () => sampleUs(other, prng));
  };

  it('accepts the usual spellings', () =>
    assert.equal(
      read('{"oneWayMs": {"P999": "20 ms", "median": 1, "max": 30}}'),
      'percentiles:p50=1,p99.9=20,p100=30',
    ));

  for (const oneWayMs of [
    { p50: 1, p99: 8 },
    { p90: 3 },
    { p0: 2, p50: 3, p95: 40, 'p99.9': 900, p100: 950 },
  ])
    it(`reproduces ${JSON.stringify(oneWayMs)}`, () => {
      const samples = samplesOf(oneWayMs, 100_000);
      for (const [key, ms] of Object.entries(oneWayMs)) {
        const expected = Number(key.slice(1)) / 100;
        const share = samples.filter((us) => us < ms * 1000).length / samples.length;
        const deviation = Math.sqrt((expected * (1 - expected)) / samples.length);
        assert.ok(Math.abs(share - expected) <= 4 * deviation, `${key}: ${share}`);
      }
    });

  it('gives the same delays on every platform', () =>
    assert.deepEqual(samplesOf({ p50: 1, p99: 8 }, 5), [1096, 594, 969, 1498, 631]));
});
