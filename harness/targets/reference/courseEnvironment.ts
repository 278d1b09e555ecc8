/**
 * Reads the environment variables of the course's leader–follower program as settings for `ordeal node`. All problems are
 * reported together.
 */
import { nodeId, type NodeId } from '../../base/ids.ts';
import { UsageError } from '../../contract/exit.ts';
import { orElse } from '../../base/orElse.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** A field is absent if its variable is unset. */
export interface CourseSettings {
  readonly id?: number;
  readonly port?: number;
  readonly peers?: Readonly<Record<NodeId, string>>;
  /** `option=value`, for `--set`. */
  readonly set: readonly string[];
  readonly data?: string;
}

/** The course protocol has no election: node 1 is the leader. */
const leaderNumber = 1;

/** `hasPeerFlags` is true if the peers were given as flags. Throws UsageError. */
export function courseSettings(environment: Environment, hasPeerFlags = false): CourseSettings {
  const problems: string[] = [];
  const read = new Reader(environment, problems);
  const id = read.nodeNumber();
  const leaderFlag = read.isLeader();
  const isLeader = leaderFlag ?? id === leaderNumber;
  const number = id ?? (isLeader ? leaderNumber : undefined);
  if (id !== undefined && isLeader !== (id === leaderNumber))
    problems.push('the leader must be node 1: set ES_LIDER=1 if and only if NODE_ID=node_1');
  const peers = isLeader ? read.followers() : read.leaderPeer();
  if (leaderFlag === false && environment['URL_LIDER'] === undefined && !hasPeerFlags)
    problems.push('a follower (ES_LIDER=0) needs URL_LIDER, the http:// URL of its leader, or --peers');
  const port = read.wholeNumber('PUERTO', 65_535);
  const data = environment['ARCHIVO_LOG'];
  const set = read.options();
  if (problems.length > 0) throw new UsageError(problems.join('\n'));
  return {
    ...(number !== undefined && { id: number }),
    ...(port !== undefined && { port }),
    ...(peers !== undefined && { peers }),
    ...(data !== undefined && data !== '' && { data }),
    set,
  };
}

class Reader {
  private readonly environment: Environment;
  private readonly problems: string[];

  constructor(environment: Environment, problems: string[]) {
    this.environment = environment;
    this.problems = problems;
  }

  /** An empty variable counts as unset. */
  private text(name: string): string | undefined {
    const text = this.environment[name]?.trim();
    return text === '' ? undefined : text;
  }

  private expected(name: string, what: string): undefined {
    this.problems.push(`${name} must be ${what}, not ${JSON.stringify(this.text(name))}`);
    return undefined;
  }

  wholeNumber(name: string, max: number): number | undefined {
    const text = this.text(name);
    if (text === undefined) return undefined;
    const value = /^\d+$/.test(text) ? Number(text) : NaN;
    return value <= max ? value : this.expected(name, `an integer from 0 to ${max}`);
  }

  /** Accepts `node_2` or `2`. */
  nodeNumber(): number | undefined {
    const text = this.text('NODE_ID');
    if (text === undefined) return undefined;
    const value = Number(/(\d+)$/.exec(text)?.[1] ?? 0);
    return value >= 1 && value <= 1000
      ? value
      : this.expected('NODE_ID', 'a name that ends in a positive number');
  }

  isLeader(): boolean | undefined {
    const text = this.text('ES_LIDER');
    if (text === undefined) return undefined;
    return text === '0' || text === '1' ? text === '1' : this.expected('ES_LIDER', '1 or 0');
  }

  /** Followers are numbered from 2, in list order. */
  followers(): Record<NodeId, string> | undefined {
    const urls = this.urls('SEGUIDORES');
    if (urls === undefined) return undefined;
    return Object.fromEntries(urls.map((url, at) => [nodeId(leaderNumber + 1 + at), url]));
  }

  /** In the course protocol, a follower's only peer is its leader. */
  leaderPeer(): Record<NodeId, string> | undefined {
    if ((this.urls('SEGUIDORES') ?? []).length > 0) this.expected('SEGUIDORES', '[] on a follower');
    const text = this.text('URL_LIDER');
    if (text === undefined) return undefined;
    const url = addressOf(text);
    if (url === null) return this.expected('URL_LIDER', 'an http:// URL');
    return { [nodeId(leaderNumber)]: url };
  }

  private urls(name: string): string[] | undefined {
    const text = this.text(name);
    if (text === undefined) return undefined;
    const list = jsonOf(text);
    const urls = Array.isArray(list) ? list.map(addressOf) : [null];
    return urls.every((url) => url !== null) ? urls : this.expected(name, 'a JSON array of http:// URLs');
  }

  options(): string[] {
    const confirmations = this.wholeNumber('MIN_CONFIRMACIONES_REQUERIDAS', 6);
    const heartbeats = [
      ['HEARTBEAT_INTERVAL', 'heartbeatInterval'],
      ['HEARTBEAT_TIMEOUT', 'heartbeatTimeout'],
    ] as const;
    return [
      ...(confirmations === undefined ? [] : [`ack=${confirmations === 0 ? 'none' : confirmations}`]),
      ...heartbeats.flatMap(([variable, option]) => {
        const ms = this.seconds(variable);
        return ms === undefined ? [] : [`${option}=${ms}`];
      }),
    ];
  }

  /** Reads a duration in seconds and returns milliseconds. */
  private seconds(name: string): number | undefined {
    const text = this.text(name);
    if (text === undefined) return undefined;
    const value = Number(text);
    return value > 0 ? value * 1000 : this.expected(name, 'a number of seconds above 0');
  }
}

function jsonOf(text: string): unknown {
  return orElse(() => JSON.parse(text) as unknown, undefined);
}

/** Nodes listen on 127.0.0.1, but `localhost` may resolve to ::1 first. */
function addressOf(text: unknown): string | null {
  if (typeof text !== 'string' || !URL.canParse(text)) return null;
  const url = new URL(text);
  if (url.protocol !== 'http:') return null;
  if (url.hostname === 'localhost') url.hostname = '127.0.0.1';
  return url.origin;
}
