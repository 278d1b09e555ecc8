/** How it was measured: the method in a few sentences, the loads, the network, and the line that repeats it. */
import type { JSX } from 'preact';
import type { LoadResults } from '../../harness/contract/bench.ts';
import type { Distribution } from '../../harness/contract/latency.ts';
import { count, listed, percent } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { Facts } from '../panels/environment.tsx';
import { milliseconds } from './figures.ts';
import { Table } from './table.tsx';
import { modeNames, type BenchView } from './view.ts';

const sentences: readonly (readonly [what: string, how: string])[] = [
  [
    'Cheapest',
    'The least mean latency of the first load, among those whose operations succeed, also while one node is down, if there are any. Differences below 5 % count as none; then the smaller cluster is the cheaper one, and among equals the one that is linearizable.',
  ],
  [
    'Latency',
    'Operations begin at random moments (a Poisson process), whether earlier ones have ended or not. Time counts from the moment at which an operation was to begin, so a system that stalls cannot hide it. Operations that failed have none; where they are 1 % or more, that stands beside the name.',
  ],
  [
    'Operations per second',
    'What clients get done who ask again as soon as they are answered. On real processes there are ever more of them, until more bring nothing more. They ask the leader, if there is one, also what others could answer. Over gRPC other clients ask, which cost the machine more: do not compare it with HTTP by this. In virtual time there are 16: computing takes no time there, so more would always get more done.',
  ],
  [
    'Fresh',
    'A value is written, and read again so long after the write was acknowledged. A read is fresh if it shows that write or a later one.',
  ],
  [
    'Linearizable',
    'Every operation seems to happen at one moment between its begin and its end: no read is ever behind.',
  ],
  [
    'One node down',
    'What succeeded while a node was down, for three seconds at most. Where one leads it is the leader, if that hurts more.',
  ],
  [
    'p99',
    '99 of 100 operations are at least that fast. A percentile that too few operations would carry is not shown.',
  ],
  ['–', 'Was not measured, or too seldom to say.'],
];

export function Method({ view }: { readonly view: BenchView }): JSX.Element {
  const { repro, seed, network } = view.results;
  return (
    <section id="method">
      <h2>How it was measured</h2>
      <dl class="guide">
        {sentences.map(([what, how]) => (
          <div key={what}>
            <dt>{what}</dt>
            <dd>{how}</dd>
          </div>
        ))}
      </dl>
      <Loads view={view} />
      <div class="columns">
        <Facts
          name="Network"
          facts={[['name', network.name], ['places', listed([...new Set(network.places)])], ...linksOf(view)]}
        />
        <Facts
          name="Environment"
          facts={[
            ['seed', String(seed)],
            ...Object.entries(view.environment).map(([name, value]) => [name, String(value)] as const),
          ]}
        />
      </div>
      <div class="repro">
        <span>Repeat it</span>
        <code>{visible(repro, 2000)}</code>
      </div>
    </section>
  );
}

function Loads({ view }: { readonly view: BenchView }): JSX.Element {
  const rows = (['sim', 'real'] as const).flatMap((mode) => {
    const measured = view.subjects.flatMap(({ results }) => results[mode] ?? []);
    const first = measured.find(({ loads }) => loads.length > 0);
    return (first?.loads ?? []).map((load, at) => ({
      mode,
      load,
      of: measured.flatMap(({ loads }) => loads[at] ?? []),
    }));
  });
  return (
    <Table
      head={[
        'loads',
        'reads',
        'keys',
        'per second',
        'runs of each',
        'operations',
        'errors',
        'dropped',
        'began late by',
      ]}
    >
      {rows.map(({ mode, load, of }, at) => (
        <tr key={at}>
          <th scope="row">{modeNames[mode]}</th>
          <td>{percent(load.readShare, 1)}</td>
          <td>{load.keys}</td>
          <td>
            {count(load.perSecond)}
            {load.ofCapacity !== null && <small> {percent(load.ofCapacity, 1)} of the lowest capacity</small>}
          </td>
          <td class="text">
            {Math.max(...of.map(({ runs }) => runs.length)) || '–'}
            <Repeated loads={of} />
          </td>
          <td>{count(sum(of, ({ all }) => all.count))}</td>
          <td>{count(sum(of, ({ all }) => all.errors))}</td>
          <td>{count(sum(of, ({ all }) => all.dropped))}</td>
          <td>{milliseconds(Math.max(0, ...of.flatMap(({ runs }) => runs.map(({ lagMs }) => lagMs))))}</td>
        </tr>
      ))}
    </Table>
  );
}

function Repeated({ loads }: { readonly loads: readonly LoadResults[] }): JSX.Element {
  const runs = loads.flatMap((load) => load.runs);
  const repeated = sum(runs, (run) => run.repeated);
  const disturbed = runs.filter(({ isDisturbed }) => isDisturbed).length;
  return (
    <>
      {repeated > 0 && <small> {repeated} repeated, since the machine was disturbed</small>}
      {disturbed > 0 && <small class="attention"> {disturbed} disturbed to the end</small>}
    </>
  );
}

function sum<T>(items: readonly T[], of: (item: T) => number): number {
  return items.reduce((all, item) => all + of(item), 0);
}

/** One-way times between places, a row for each pair; the same in both directions is said once. */
function linksOf({ results: { network } }: BenchView): (readonly [string, string])[] {
  return Object.entries(network.between).flatMap(([from, others]) =>
    Object.entries(others).map(([to, { write, other }]) => {
      const [storing, rest] = [inWords(write), inWords(other)];
      const name = from === to ? `within ${from}` : `${from} to ${to}`;
      return [name, storing === rest ? rest : `${rest}; to store: ${storing}`] as const;
    }),
  );
}

function inWords(time: Distribution): string {
  switch (time.kind) {
    case 'constant':
      return milliseconds(time.ms);
    case 'uniform':
      return `${milliseconds(time.minMs)} to ${milliseconds(time.maxMs)}`;
    case 'exponential':
      return `${milliseconds(time.minMs)} and an exponential part of ${milliseconds(time.meanMs)}`;
    case 'pareto-exponential':
      return `${percent(time.share, 1)} Pareto (from ${milliseconds(time.scaleMs)}, shape ${time.shape}), else exponential (${time.perMs} per ms)`;
  }
}
