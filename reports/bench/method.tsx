/** The method section: definitions, loads, network, environment, and the command that reproduces the benchmark. */
import type { JSX } from 'preact';
import type { LoadResults } from '../../harness/contract/bench.ts';
import type { Distribution } from '../../harness/contract/latency.ts';
import { commandIn } from '../../harness/text/commandIn.ts';
import { count, listed, percent, milliseconds } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { Facts } from '../panels/fact.tsx';
import type { Language } from '../../harness/contract/language.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { Table } from './table.tsx';
import { modeNames, type BenchView } from './view.ts';
import { Panel } from '../page/panel.tsx';
import { methodWords } from './words/method.ts';
import { Samples } from './samples.tsx';

function definitionsIn(language: Language): readonly (readonly [what: string, how: string])[] {
  const words = methodWords[language];
  return [
    [words.best, words.aboutBest],
    [words.latency, words.aboutLatency],
    [words.throughput, words.aboutThroughput],
    [words.fresh, words.aboutFresh],
    [words.linearizable, words.aboutLinearizable],
    [words.oneNodeDown, words.aboutNodeDown],
    ['p99', words.aboutP99],
    ['–', words.aboutDash],
  ];
}

function hasPrediction({ subjects }: BenchView): boolean {
  return subjects.some(({ measured }) =>
    measured?.staleness?.fresh.some(({ predicted }) => predicted !== null),
  );
}

export function Method({ view }: { readonly view: BenchView }): JSX.Element {
  const language = useLanguage();
  const words = useWords(methodWords);
  const { repro, seed, network } = view.results;
  const definitions = [...definitionsIn(language)];
  if (hasPrediction(view)) definitions.push([words.prediction, words.aboutPrediction]);
  return (
    <Panel id="method" title={words.method}>
      <dl class="guide">
        {definitions.map(([what, how]) => (
          <div key={what}>
            <dt>{what}</dt>
            <dd>{how}</dd>
          </div>
        ))}
      </dl>
      <Loads view={view} />
      <Samples view={view} />
      <div class="columns">
        <Facts
          name={words.network}
          facts={[
            [words.name, network.name],
            [words.regions, listed([...new Set(network.places)], language)],
            ...linksOf(view),
          ]}
        />
        <Facts
          name={words.environment}
          facts={[
            [words.seed, String(seed)],
            ...Object.entries(view.environment).map(([name, value]) => [name, String(value)] as const),
          ]}
        />
      </div>
      <div class="repro">
        <span>{words.reproduce}</span>
        <code>{visible(commandIn(repro, language), 2000)}</code>
      </div>
    </Panel>
  );
}

function Loads({ view }: { readonly view: BenchView }): JSX.Element {
  const language = useLanguage();
  const words = useWords(methodWords);
  const total = (loads: readonly LoadResults[], kind: 'count' | 'errors' | 'dropped'): string =>
    count(
      sum(loads, ({ all }) => all[kind]),
      language,
    );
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
        words.load,
        words.reads,
        words.keys,
        words.offeredRate,
        words.runsEach,
        words.operations,
        words.errors,
        words.dropped,
        words.startLagP99,
      ]}
    >
      {rows.map(({ mode, load, of }, at) => (
        <tr key={at}>
          <th scope="row">{modeNames[language][mode]}</th>
          <td>{load.isCustom ? '–' : percent(load.readShare, 1, language)}</td>
          <td>{load.keys === 'uniform' ? words.uniform : words.zipfian}</td>
          <td>
            {count(load.perSecond, language)}
            {load.ofCapacity !== null && (
              <small> {words.ofCapacity(percent(load.ofCapacity, 1, language))}</small>
            )}
          </td>
          <td class="text">
            {Math.max(...of.map(({ runs }) => runs.length)) || '–'}
            <Repeated loads={of} />
          </td>
          <td>{total(of, 'count')}</td>
          <td>{total(of, 'errors')}</td>
          <td>{total(of, 'dropped')}</td>
          <td>
            {milliseconds(Math.max(0, ...of.flatMap(({ runs }) => runs.map(({ lagMs }) => lagMs))), language)}
          </td>
        </tr>
      ))}
    </Table>
  );
}

function Repeated({ loads }: { readonly loads: readonly LoadResults[] }): JSX.Element {
  const words = useWords(methodWords);
  const runs = loads.flatMap((load) => load.runs);
  const repeated = sum(runs, (run) => run.repeated);
  const disturbed = runs.filter(({ isDisturbed }) => isDisturbed).length;
  return (
    <>
      {repeated > 0 && <small> {words.repeated(repeated)}</small>}
      {disturbed > 0 && <small class="attention"> {words.stillAffected(disturbed)}</small>}
    </>
  );
}

function sum<T>(items: readonly T[], of: (item: T) => number): number {
  return items.reduce((all, item) => all + of(item), 0);
}

/** One-way latencies, with one row per pair of regions that have nodes. Links are symmetric, so each is listed once. */
function linksOf({ results: { network, subjects }, language }: BenchView): (readonly [string, string])[] {
  const words = methodWords[language];
  const used = subjects.flatMap(({ subject }) => subject.placement ?? network.places.slice(0, subject.nodes));
  return Object.entries(network.between)
    .filter(([from]) => used.includes(from))
    .flatMap(([from, others]) =>
      Object.entries(others)
        .filter(([to]) => used.indexOf(to) >= used.indexOf(from))
        .map(([to, { write, other }]) => {
          const [writeText, otherText] = [
            formatDistribution(write, language),
            formatDistribution(other, language),
          ];
          const name = from === to ? words.within(from) : words.fromTo(from, to);
          return [
            name,
            writeText === otherText ? otherText : words.slowerWrites(otherText, writeText),
          ] as const;
        }),
    );
}

function formatDistribution(time: Distribution, language: Language): string {
  const words = methodWords[language];
  switch (time.kind) {
    case 'constant':
      return milliseconds(time.ms, language);
    case 'uniform':
      return words.fromTo(milliseconds(time.minMs, language), milliseconds(time.maxMs, language));
    case 'exponential':
      return words.exponential(milliseconds(time.minMs, language), milliseconds(time.meanMs, language));
    case 'percentiles':
      return time.points.map((point) => `p${point.percent} ${milliseconds(point.ms, language)}`).join(', ');
    case 'pareto-exponential':
      return words.pareto(
        percent(time.share, 1, language),
        milliseconds(time.scaleMs, language),
        time.shape,
        time.perMs,
      );
  }
}
