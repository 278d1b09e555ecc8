/** The processes of a cluster and their roles, whether a compose file or a demonstration showed them. Pure. */
import type { Manifest, StartGroup } from '../contract/submission.ts';
import { type Phrase } from '../contract/messages/index.ts';

export interface Launch {
  readonly run: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Shell commands that compile its program. */
  readonly compile: readonly string[];
  /** Shell commands that put its files and folders in place. */
  readonly arrange: readonly string[];
}

export interface Layout extends Pick<Launch, 'compile' | 'arrange'> {
  readonly fields: Omit<Manifest, 'name' | 'model'>;
  /** Other values of `ports`, if no client showed which port of each process is for clients. */
  readonly otherPorts?: readonly (readonly number[])[];
  /** For each process, the port of this machine that a compose file leads to it. */
  readonly published?: readonly (number | undefined)[];
  /** The first node is declared to be the leader. */
  readonly hasLeader: boolean;
  readonly notes: readonly Phrase[];
}

const named = (words: string): RegExp => new RegExp(`(^|[^a-z])(${words})s?([^a-z]|$)`, 'i');
export const bystander = named(
  'client|cli|test|tester|testing|bench|benchmark|loadtest|locust|demo|frontend|ui|dashboard|monitor|visualizer|docs|analysis|analyzer',
);
export const front = named(
  'gateway|proxy|coordinator|router|balancer|loadbalancer|lb|controller|manager|registry|discovery|api',
);
const leading = named('leader|primary|master|l[ií]der');

/** `settings` has a line for each argument and each `NAME=value`. */
export function isLeader(name: string, settings: string): boolean {
  const role =
    /^(\w*(ROLE|TYPE|MODE)=(leader|primary|master)|(\w*IS_)?(LEADER|PRIMARY|MASTER)=(true|yes)|\w*IS_(LEADER|PRIMARY|MASTER)=1|ES_LIDER=(1|true)|--?role[=\n](leader|primary|master))$/im;
  return leading.test(name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ')) || role.test(settings);
}

/** Empty for the default: all nodes at once, then the proxies. `precede` says whether a group must be up before another starts. */
export function startOrderOf<Member>(
  nodes: readonly Member[],
  proxies: readonly Member[],
  precede: (some: readonly Member[], others: readonly Member[]) => boolean,
): Pick<Manifest, 'startOrder'> {
  const [first, rest] = [nodes.slice(0, 1), nodes.slice(1)];
  const startOrder: StartGroup[] = precede(proxies, nodes) ? ['proxy'] : [];
  if (precede(first, rest)) startOrder.push('leader', 'nodes');
  else if (precede(rest, first)) startOrder.push('nodes', 'leader');
  return startOrder.length === 0 ? {} : { startOrder };
}

/** What all processes have in common goes into `run` and `env`, and the rest into `processes`. */
export function commandsOf(
  launches: readonly Launch[],
  nodes: number,
): Pick<Manifest, 'run' | 'proxy' | 'env' | 'processes'> {
  const [run = [], proxyRun] = [launches[0]?.run, launches[nodes]?.run];
  const isCommon = ([name, value]: [string, string]): boolean =>
    launches.every(({ env }) => env[name] === value);
  const common = Object.entries(launches[0]?.env ?? {}).filter(isCommon);
  const haveOwnRun = launches.some(
    (launch, at) => JSON.stringify(launch.run) !== JSON.stringify(at < nodes ? run : proxyRun),
  );
  const processes = launches.map((launch) => {
    const own = Object.entries(launch.env).filter((entry) => !isCommon(entry));
    return {
      ...(haveOwnRun && { run: launch.run }),
      ...(own.length > 0 && { env: Object.fromEntries(own) }),
    };
  });
  return {
    run,
    ...(proxyRun !== undefined && { proxy: { count: launches.length - nodes, run: proxyRun } }),
    ...(common.length > 0 && { env: Object.fromEntries(common) }),
    ...(processes.some((own) => Object.keys(own).length > 0) && { processes }),
  };
}
