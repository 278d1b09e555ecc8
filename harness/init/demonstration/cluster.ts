/** Decides which servers of a demonstration are the nodes, and describes them as the fields of a manifest. Pure. */
import { startErrorMs, type Listener, type Server } from '../../contract/demonstration.ts';
import { UsageError } from '../../contract/exit.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import { bystander, commandsOf, front, isLeader, startOrderOf, type Launch, type Layout } from '../layout.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';

export type Member = Launch &
  Pick<Server, 'listeners' | 'childPorts' | 'startedMs' | 'listenedMs' | 'feeder'>;

/** The kernel hands out ports from here on to programs that ask for any. */
const ephemeralPortMin = 32_768;

/** `entrance` is where the client wrote, and counts as the leader if `entranceLeads`. Throws UsageError. */
export function layoutOf(
  members: readonly Member[],
  entrance: Listener | undefined,
  entranceLeads = false,
): Layout {
  requireOwnCommands(members);
  const isEntrance = ({ host, port }: Listener): boolean => host === entrance?.host && port === entrance.port;
  const entered = members.find(({ listeners }) => listeners.some(isEntrance));
  const { nodes, proxies, hasLeader } = rolesOf(members, entered, entranceLeads);
  const all = [...nodes, ...proxies];
  rejectLaunchers(all);
  const ofEntered = entered?.listeners ?? [];
  const listenerOf = ({ listeners }: Member): Listener => {
    if (ofEntered.length === listeners.length) return listeners[ofEntered.findIndex(isEntrance)]!;
    // The protocol of a server's only port is not known.
    const names = [...(ofEntered.length > 1 ? [ofEntered.find(isEntrance)!.protocol] : []), 'http', 'grpc'];
    return names.flatMap((name) => listeners.filter(({ protocol }) => protocol === name))[0] ?? listeners[0]!;
  };
  const describe = (role: Phrase, member: Member): Phrase =>
    message('demo.server', {
      role,
      port: listenerOf(member).port,
      command: member.feeder ?? shellCommand([...assignmentsOf(member), ...member.run]),
    });
  return {
    fields: {
      nodes: nodes.length,
      ...commandsOf(all.map(withInput), nodes.length),
      ...(proxies.length > 0 && entered && { clients: proxies.includes(entered) ? 'proxy' : 'nodes' }),
      // With hosts, every run has namespaces, which fixed ports need for network faults.
      hosts: all.map((member) => listenerOf(member).host),
      ports: all.map((member) => listenerOf(member).port),
      ...startOrderOf(nodes, proxies, precede),
    },
    compile: [...new Set(all.flatMap(({ compile }) => compile))],
    arrange: [...new Set(all.flatMap(({ arrange }) => arrange))],
    otherPorts: entered === undefined ? otherPortsOf(all, listenerOf) : [],
    hasLeader,
    notes: [
      ...nodes.map((node, at) => describe(`n${at + 1}`, node)),
      ...proxies.map((proxy) => describe('proxy', proxy)),
      ...members
        .filter((member) => !all.includes(member))
        .map((member) => describe(message('demo.left-out'), member)),
      ...absentPorts(members).map((port) => message('demo.absent-port', { port })),
    ],
  };
}

/**
 * The ports to try if the chosen ones serve no operations: one list for each attempt, with a port for each member. Only ports that
 * speak HTTP or gRPC count, and a member without another keeps its chosen one. If 8001 and 8002 are chosen, and only the first
 * member also listens on 9001, the result is `[[9001, 8002]]`.
 */
function otherPortsOf(
  members: readonly Member[],
  chosen: (member: Member) => Listener,
): readonly (readonly number[])[] {
  const others = members.map((member) =>
    member.listeners.filter((listener) => listener !== chosen(member) && listener.protocol !== undefined),
  );
  return Array.from({ length: Math.max(...others.map(({ length }) => length)) }, (_, rank) =>
    members.map((member, at) => (others[at]![rank] ?? chosen(member)).port),
  );
}

/** A node that asks for its settings needs the command that answers it. */
function withInput(member: Member): Member {
  return member.feeder === undefined ? member : { ...member, run: ['bash', '-c', member.feeder] };
}

function needsOwnCommands(problem: Phrase): UsageError {
  return new UsageError(message('demo.own-commands', { problem }));
}

function assignmentsOf({ env }: Member): readonly string[] {
  return Object.entries(env).map(([name, value]) => `${name}=${value}`);
}

function settingsOf(member: Member): string {
  return [...member.run, ...assignmentsOf(member)].join('\n');
}

/** Faults stop and start one node at a time. */
function requireOwnCommands(members: readonly Member[]): void {
  const settings = members.map(withInput).map(settingsOf);
  const fork = members.find(
    ({ run }, at) => settings.indexOf(settings[at]!) !== at || run.includes('--multiprocessing-fork'),
  );
  if (fork !== undefined)
    throw needsOwnCommands(message('demo.same-command', { command: shellCommand(fork.run) }));
  const ports = members[0]!.listeners.map(({ port }) => port);
  const areAdjacent = ports.at(-1)! - ports[0]! === ports.length - 1;
  if (members.length === 1 && ports.length > 2 && (areAdjacent || ports[2]! < ephemeralPortMin))
    throw needsOwnCommands(message('demo.many-ports', { ports: ports.join(', ') }));
}

/** In a run, such a server would start a second copy of each, with the same identity. */
function rejectLaunchers(members: readonly Member[]): void {
  const launcher = members.find(({ childPorts }) => childPorts.length > 0);
  if (launcher === undefined) return;
  const { run, childPorts } = launcher;
  throw needsOwnCommands(
    message('demo.launcher', { command: shellCommand(run), ports: childPorts.join(', ') }),
  );
}

/** The script, module, class or executable, with its folder. Copies such as `node1.py` and `node2.py` are one program. */
function programOf({ run }: Member): string {
  const isRunner = (word: string): boolean =>
    /^(env|node|java|ruby|flask|uvicorn|gunicorn|hypercorn)$|^\/.*\/(node|java)$|(^|\/)python[\d.]*$|^-/.test(
      word,
    );
  const isValue = (at: number): boolean =>
    /^(-C|-cp|-classpath|--import|--require|--host|--port)$/.test(run[at - 1] ?? '');
  const program = run.find((word, at) => !isRunner(word) && !isValue(at)) ?? '';
  return `${run[0] === 'env' ? run[2] : ''}/${program}`.replaceAll(/\d+/g, '');
}

interface Roles extends Pick<Layout, 'hasLeader'> {
  readonly nodes: readonly Member[];
  readonly proxies: readonly Member[];
}

/** The nodes run the most common program. A server with another program, or with a role such as `router`, stands apart. */
function rolesOf(members: readonly Member[], entered: Member | undefined, enteredLeads: boolean): Roles {
  const copiesOf = (member: Member): number =>
    members.filter((other) => programOf(other) === programOf(member)).length;
  const copiesMax = Math.max(...members.map(copiesOf));
  const leaders = members.filter((member) =>
    enteredLeads ? member === entered : isLeader(labelOf(member), settingsOf(member)),
  );
  const leader = leaders.length === 1 && members.length > 1 ? leaders[0] : undefined;
  const fronts = members.filter((member) => front.test(labelOf(member)));
  const isApart = (member: Member): boolean =>
    copiesOf(member) < copiesMax || (fronts.includes(member) && 2 * fronts.length <= members.length);
  const others = members.filter((member) => member !== leader);
  const apart = others.every(isApart) ? [] : others.filter(isApart);
  const needed = apart.filter((member) => member === entered || !bystander.test(programOf(member)));
  // Whatever else stands behind the server that the client uses is a node.
  const isEntered = entered !== undefined && needed.includes(entered);
  const behind = isEntered ? needed.filter((member) => programOf(member) !== programOf(entered)) : [];
  const replicas = others.filter((member) => !apart.includes(member));
  return {
    nodes: [...(leader === undefined ? [] : [leader]), ...behind, ...replicas],
    proxies: needed.filter((member) => !behind.includes(member)),
    hasLeader: leader !== undefined,
  };
}

/** The program, and the plain words that may be its role. `--leader URL` and `LEADER=URL` name another process. */
function labelOf(member: Member): string {
  const { run } = member;
  const switches = run.filter(
    (word, at) => /^--?(?!no[nt]?-)[a-z][a-z-]*$/.test(word) && (run[at + 1] ?? '-').startsWith('-'),
  );
  const words = settingsOf(member).match(/(?<=^|=)[a-z]+$/gim) ?? [];
  return [programOf(member), ...switches, ...words].join(' ');
}

/** A group goes first only if it was seen to listen without the others. */
function precede(some: readonly Member[], others: readonly Member[]): boolean {
  const isEarlier = ({ listenedMs }: Member): boolean =>
    others.every(({ startedMs }) => listenedMs <= startedMs + startErrorMs);
  return some.length > 0 && others.length > 0 && some.every(isEarlier);
}

/** The ports of local addresses, and numbers right beside a node's port, on which no server listens. */
function absentPorts(members: readonly Member[]): readonly number[] {
  const open = members.flatMap(({ listeners }) => listeners.map(({ port }) => port));
  const settings = members.map(settingsOf).join('\n');
  const numbersIn = (pattern: RegExp): number[] => (settings.match(pattern) ?? []).map(Number);
  const dialled = numbersIn(/(?<=(localhost|127\.0\.0\.1):)\d+/g);
  const adjacent = numbersIn(/\b\d{4,5}\b/g).filter(
    (each) => open.includes(each - 1) || open.includes(each + 1),
  );
  return [...new Set([...dialled, ...adjacent])].filter((port) => !open.includes(port));
}
