/** The method section: definitions, loads, network, environment, and the command that reproduces the benchmark. */
import type { JSX } from 'preact';
import type { LoadResults } from '../../harness/contract/bench.ts';
import type { Distribution } from '../../harness/contract/latency.ts';
import { count, listed, percent, milliseconds } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { Facts } from '../panels/environment.tsx';
import { Table } from './table.tsx';
import { modeNames, type BenchView } from './view.ts';
import { Panel } from '../page/panel.tsx';

const definitions: readonly (readonly [what: string, how: string])[] = [
  [
    'Best',
    'The configuration with the lowest mean latency under the first load in the table below, among those that meet the requirements and have no errors. Latencies within 5 % tie. A configuration never wins a tie against one that is at least as fast, available and durable, and better in one of these; otherwise the smaller cluster wins, then the more available. Deployments across regions are ranked by the latency computed from the round trips, which does not depend on the seed.',
  ],
  [
    'Latency',
    'Operations arrive as a Poisson process, whether or not earlier ones have finished. Latency is measured from the scheduled start, so stalls are not hidden. Failed operations are excluded; an error rate of 1 % or more is shown next to the configuration’s name.',
  ],
  [
    'Throughput',
    'Each client sends its next request as soon as it gets a response. On real processes, the number of clients doubles until throughput stops growing. If there is a leader, it receives all requests, even reads that followers could serve. The gRPC client and database drivers use more CPU than the HTTP client, so their throughput cannot be compared with HTTP results. Simulated runs always use 16 clients, because computation takes no virtual time and throughput would grow without limit.',
  ],
  [
    'Fresh',
    'A probe writes a value and reads it back a fixed time after the acknowledgement, without faults or competing writes. The read is fresh if it returns that write or a later one.',
  ],
  [
    'Linearizable',
    'Every operation appears to take effect at a single instant between its request and its response, so no read misses a write that was acknowledged before it started, even with faults.',
  ],
  [
    'One node down',
    'A configuration serves if its reads and writes succeed again while the node stays down. As a percentage, it is the share of operations that succeeded during the whole outage, including any failover. For systems with a leader, the worse of two results is shown: with the leader down, and with a follower down.',
  ],
  [
    'p99',
    '99 % of operations are at least this fast. A percentile is shown only if at least 20 samples lie above it.',
  ],
  ['–', 'Not measured, or too few samples.'],
];

const prediction = [
  'Predicted',
  'Freshness is predicted as in “Probabilistically Bounded Staleness” (PBS; Bailis et al., VLDB 2012), with one main difference. In the paper, every replica is a message away from the coordinator, and that message includes the replica’s disk. Here, a coordinator that is a replica uses its own copy without that delay. With w=1 it therefore acknowledges before any other replica has the write, and with r=1 it answers alone. On lnkd-disk with three nodes and r=1 w=1, the paper has 43.9 % of reads fresh at once and its model takes 1.5 ms for a median write. Here, writes take 0.25 ms in virtual time, and about a third of reads are fresh: mostly those that go to the node that took the write.',
] as const;

function hasPrediction({ subjects }: BenchView): boolean {
  return subjects.some(({ measured }) =>
    measured?.staleness?.fresh.some(({ predicted }) => predicted !== null),
  );
}

export function Method({ view }: { readonly view: BenchView }): JSX.Element {
  const { repro, seed, network } = view.results;
  return (
    <Panel id="method" title="Method">
      <dl class="guide">
        {[...definitions, ...(hasPrediction(view) ? [prediction] : [])].map(([what, how]) => (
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
          facts={[
            ['name', network.name],
            ['regions', listed([...new Set(network.places)])],
            ...linksOf(view),
          ]}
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
        <span>Reproduce</span>
        <code>{visible(repro, 2000)}</code>
      </div>
    </Panel>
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
        'load',
        'reads',
        'keys',
        'offered ops/s',
        'runs each',
        'operations',
        'errors',
        'dropped',
        'start lag (p99)',
      ]}
    >
      {rows.map(({ mode, load, of }, at) => (
        <tr key={at}>
          <th scope="row">{modeNames[mode]}</th>
          <td>{load.isCustom ? '–' : percent(load.readShare, 1)}</td>
          <td>{load.keys}</td>
          <td>
            {count(load.perSecond)}
            {load.ofCapacity !== null && (
              <small> {percent(load.ofCapacity, 1)} of the lowest max throughput</small>
            )}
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
      {repeated > 0 && <small> {repeated} repeated because the machine was busy</small>}
      {disturbed > 0 && <small class="attention"> {disturbed} still affected</small>}
    </>
  );
}

function sum<T>(items: readonly T[], of: (item: T) => number): number {
  return items.reduce((all, item) => all + of(item), 0);
}

/** One-way latencies, with one row per pair of regions that have nodes. Links are symmetric, so each is listed once. */
function linksOf({ results: { network, subjects } }: BenchView): (readonly [string, string])[] {
  const used = subjects.flatMap(({ subject }) => subject.placement ?? network.places.slice(0, subject.nodes));
  return Object.entries(network.between)
    .filter(([from]) => used.includes(from))
    .flatMap(([from, others]) =>
      Object.entries(others)
        .filter(([to]) => used.indexOf(to) >= used.indexOf(from))
        .map(([to, { write, other }]) => {
          const [writeText, otherText] = [formatDistribution(write), formatDistribution(other)];
          const name = from === to ? `within ${from}` : `${from} to ${to}`;
          return [name, writeText === otherText ? otherText : `${otherText}; writes: ${writeText}`] as const;
        }),
    );
}

function formatDistribution(time: Distribution): string {
  switch (time.kind) {
    case 'constant':
      return milliseconds(time.ms);
    case 'uniform':
      return `${milliseconds(time.minMs)} to ${milliseconds(time.maxMs)}`;
    case 'exponential':
      return `${milliseconds(time.minMs)} plus an exponential delay with mean ${milliseconds(time.meanMs)}`;
    case 'percentiles':
      return time.points.map((point) => `p${point.percent} ${milliseconds(point.ms)}`).join(', ');
    case 'pareto-exponential':
      return `${percent(time.share, 1)} Pareto (from ${milliseconds(time.scaleMs)}, shape ${time.shape}), otherwise exponential (${time.perMs} per ms)`;
  }
}
