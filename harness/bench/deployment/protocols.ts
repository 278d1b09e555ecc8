/** What planning has to know about each reference model: whom its operations wait for, and what may be varied. */
import { oneRoundOptions } from '../../decision/findings.ts';
import type { OptionValues } from '../../contract/system.ts';

/** One exchange of messages. It ends when all of its conditions are met. The coordinator answers itself at once. */
export interface Round {
  /** Answers from any nodes. */
  readonly count: number;
  /** Answers from a majority in the coordinator's region, or in every region. */
  readonly majorityIn?: 'own' | 'every';
}

/** The way of an operation that meets no competing write. */
export interface Path {
  readonly coordinator: 'nearest' | 'leader';
  readonly rounds: readonly Round[];
}

export type Paths = Readonly<Record<'read' | 'write', Path>>;

export interface PlannedProtocol {
  /** `options` are complete, and resolved for the cluster size. Null if no formula describes them. */
  paths(options: OptionValues, nodes: number): Paths | null;
  /** The options worth trying besides those that the user has `given`. */
  variants?(given: OptionValues, nodes: number, mustBeLinearizable: boolean): readonly OptionValues[];
  /** The options that make n1 the first leader. */
  readonly firstLeads?: OptionValues;
}

export function majorityOf(nodes: number): number {
  return Math.floor(nodes / 2) + 1;
}

const local: Path = { coordinator: 'nearest', rounds: [] };

function atLeader(count: number): Path {
  return { coordinator: 'leader', rounds: [{ count }] };
}

export const levelOptions = ['level', 'readLevel', 'writeLevel'];

/** The round of the quorum model's reads or writes, by their consistency level. */
export function quorumRound(options: OptionValues, kind: 'read' | 'write'): Round {
  const rounds: Readonly<Record<string, Round>> = {
    ONE: { count: 1 },
    QUORUM: { count: Number(options[kind === 'read' ? 'r' : 'w']) },
    ALL: { count: Number(options['n']) },
    LOCAL_ONE: { count: 1 },
    LOCAL_QUORUM: { count: 1, majorityIn: 'own' },
    EACH_QUORUM: { count: 1, majorityIn: 'every' },
  };
  const round = rounds[String(options[`${kind}Level`])] ?? rounds[String(options['level'] ?? 'QUORUM')];
  if (round === undefined) throw new RangeError(`no round is known for level ${options['level']}`);
  return round;
}

function bothOf(a: Round, b: Round): Round {
  const majorityIn = a.majorityIn === 'every' ? 'every' : (b.majorityIn ?? a.majorityIn);
  return { count: Math.max(a.count, b.count), ...(majorityIn && { majorityIn }) };
}

/** A larger r than w requires buys nothing, so only the smallest that intersects is tried, and 1. */
function quorumSizes(nodes: number, mustIntersect: boolean): readonly OptionValues[] {
  const ws = Array.from({ length: nodes }, (_, at) => nodes - at);
  const intersecting = ws.map((w) => ({ r: nodes + 1 - w, w }));
  return mustIntersect ? intersecting : [...intersecting, ...ws.slice(1).map((w) => ({ r: 1, w }))];
}

const quorum: PlannedProtocol = {
  paths(options, nodes) {
    // Each key then has its own replicas.
    if (Number(options['n']) < nodes) return null;
    const [read, write] = [quorumRound(options, 'read'), quorumRound(options, 'write')];
    const readRounds = [options['readRepair'] === 'sync' ? bothOf(read, write) : read];
    const writeRounds = options['timestamps'] === 'logical' ? [read, write] : [write];
    return {
      read: { coordinator: 'nearest', rounds: readRounds },
      write: { coordinator: 'nearest', rounds: writeRounds },
    };
  },
  variants(given, nodes, mustBeLinearizable) {
    const has = (...names: readonly string[]): boolean => names.some((name) => name in given);
    const replicas = Number(given['n']) || nodes;
    // A level such as QUORUM means a majority to those who ask for it.
    const sizes = has(...levelOptions) ? [{}] : quorumSizes(replicas, mustBeLinearizable);
    if (mustBeLinearizable || has(...Object.keys(oneRoundOptions))) return sizes;
    // A weaker guarantee may do without read repair, or with one round.
    const repairs = [{}, { readRepair: 'off' }, oneRoundOptions];
    return repairs.flatMap((repair) => sizes.map((size) => Object.assign({}, size, repair)));
  },
};

const raft: PlannedProtocol = {
  paths({ proxy, reads, commitQuorum }, nodes) {
    if (proxy === 'on') return null;
    const write = atLeader(Number(commitQuorum) || majorityOf(nodes));
    if (reads === 'follower') return { read: local, write };
    return { read: reads === 'read-index' ? write : atLeader(1), write };
  },
  firstLeads: { firstLeader: 'n1' },
};

const leaderFollower: PlannedProtocol = {
  paths({ proxy, reads, ack, failover }, nodes) {
    if (proxy === 'on') return null;
    const copies: Readonly<Record<string, number>> = { none: 1, majority: majorityOf(nodes), all: nodes };
    const write = atLeader(Math.min(nodes, copies[String(ack)] ?? Number(ack) + 1));
    if (reads === 'any') return { read: local, write };
    return { read: atLeader(failover === 'none' ? 1 : majorityOf(nodes)), write };
  },
  firstLeads: {},
};

const replicatedLater: PlannedProtocol = { paths: () => ({ read: local, write: local }) };

export const protocols: ReadonlyMap<string, PlannedProtocol> = new Map([
  ['quorum', quorum],
  ['raft', raft],
  ['leader-follower', leaderFollower],
  ['eventual', replicatedLater],
  ['causal', replicatedLater],
  ['crdt', replicatedLater],
]);
