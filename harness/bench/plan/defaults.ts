/** The defaults that depend on the system or the machine. They become flags, so that the journal and the repeat command hold them. */
import type { BenchResults } from '../../contract/bench.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import type { BenchConfig } from '../config.ts';
import { isOnLoopback } from '../system.ts';
import { defaultNetwork, programNetwork } from './setup.ts';
import { simulatedProgramOf, systemNetwork } from './targets.ts';

/** For a user's program, and for a `--system` whose links can be delayed. A `baseline` can be compared only on its own network. */
export async function withProgramNetwork(
  config: BenchConfig,
  baseline: Pick<BenchResults, 'network'> | undefined,
): Promise<BenchConfig> {
  const { latency, system } = config;
  if (latency !== undefined) return config;
  if (config.submission !== undefined || simulatedProgramOf(config) !== undefined)
    return {
      ...config,
      latency: baseline?.network.name === defaultNetwork ? defaultNetwork : programNetwork,
    };
  if (system === undefined || (baseline && isOnLoopback(baseline))) return config;
  return (await systemNetwork(system)) === 'netns' ? { ...config, latency: programNetwork } : config;
}

/** The system's own quorum settings, unless the user chose options or a single node, or the `baseline` measured only the system's defaults. */
export function withComparison(
  config: BenchConfig,
  loaded: SystemUnderTest | undefined,
  baseline: Pick<BenchResults, 'subjects'> | undefined,
): BenchConfig {
  const isChosen = config.set.length + config.sweep.length > 0 || config.nodes === 1;
  const isBaselinePlain = baseline?.subjects.every(
    ({ subject }) => Object.keys(subject.options).length === 0,
  );
  if (loaded?.compared === undefined || isChosen || isBaselinePlain) return config;
  const sizes = String(config.nodes ?? loaded.model.nodesDefault).split(',');
  const compared = Object.entries(loaded.compared(Math.max(...sizes.map(Number))));
  const flagsWhere = (isSwept: boolean): readonly string[] =>
    compared
      .filter(([, values]) => values.length > 1 === isSwept)
      .map(([option, values]) => `${option}=${values.join()}`);
  return { ...config, set: flagsWhere(false), sweep: flagsWhere(true) };
}
