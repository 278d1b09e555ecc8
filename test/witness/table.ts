/**
 * What each fault must do to a program, and must not. The rows of a stage are the faults of one run, one after another. Every
 * registered fault needs rows for all its parameters and modes.
 */
import type { JsonObject } from '../../harness/base/json.ts';
import * as disk from './disks.ts';
import type { Check } from './episode.ts';
import * as link from './links.ts';
import * as node from './nodes.ts';

/** The simulator's three guests, and real processes on three networks. `python` and `native` run `witness.py`. */
export type Runtime = 'javascript' | 'python' | 'native' | 'links' | 'namespaces' | 'sandbox';

export interface Row {
  readonly fault: string;
  readonly params: JsonObject;
  /** What the witnesses must see, and what they must not. */
  readonly sees: readonly Check[];
  readonly never: readonly Check[];
  /** What the manual promises only of the simulator. */
  readonly neverSimulated?: readonly Check[];
}

export interface Stage {
  readonly name: string;
  readonly runtimes: readonly Runtime[];
  /** Fields of the witness's manifest, or `raft` if the reference model takes its place. */
  readonly program: JsonObject | 'raft';
  /** The witness's variables. */
  readonly env?: Readonly<Record<string, string>>;
  /** How long each fault lasts, and the pause after it, in virtual time. Real runs have more. */
  readonly faultMs: number;
  readonly calmMs: number;
  readonly rows: readonly Row[];
}

type Expectation = Pick<Row, 'sees' | 'never' | 'neverSimulated'>;

export const guests: readonly Runtime[] = ['javascript', 'python', 'native'];
const real: readonly Runtime[] = ['links', 'namespaces', 'sandbox'];
const everywhere: readonly Runtime[] = [...guests, ...real];

const n1 = { nodes: ['n1'] };
const oneWay = { from: ['n1'], to: ['n2', 'n3'] };

const onlyThoseLinks = [link.otherLinksUnharmed, link.healedLinks];
const cut: Expectation = { sees: onlyThoseLinks, never: [link.pingsAcross, link.lateArrivals] };
const heldCut: Expectation = {
  sees: [...onlyThoseLinks, link.everyPingInTheEnd],
  never: [link.pingsAcross, link.responsesAcross, link.orderlyEnds, link.resets],
  neverSimulated: [link.connectionsAcross],
};
const lossyCut: Expectation = {
  sees: [...onlyThoseLinks, link.resetsAtBothEnds],
  never: [...cut.never, link.responsesAcross, link.connectionsAcross, link.orderlyEnds],
};
const delayed: Expectation = {
  sees: [...onlyThoseLinks, link.delays, link.everyPingInTheEnd],
  never: [link.orderlyEnds, link.resets],
  neverSimulated: [link.longerDelays],
};
const throttled: Expectation = { ...delayed, sees: [link.limitedBytes, link.everyPingInTheEnd] };
const paused: Expectation = {
  sees: [node.resumption, node.othersRunning],
  never: [node.signsOfLife, node.sigterm],
};
const killed: Expectation = { ...paused, sees: [node.oneRestart, node.othersRunning] };
const stopped: Expectation = { sees: [...killed.sees, node.wholeShutdown], never: [node.signsOfLife] };
const skewed: Expectation = { sees: [node.clockJump, node.otherwiseRightClocks, node.resumption], never: [] };

function row(fault: string, params: JsonObject, expected: Expectation, ...more: readonly Check[]): Row {
  return { fault, params, ...expected, sees: [node.rightNodes, ...expected.sees, ...more] };
}

/** For each fault that can be aimed at a program's nodes, a row whose effect is easy to tell. */
function aimedAt(aim: JsonObject): readonly Row[] {
  return [
    row('partition', { ...aim, mode: 'drop' }, cut),
    row('slow', { ...aim, delayMs: 100 }, delayed),
    row('flaky', { ...aim, resetRatio: 1 }, cut),
    row('pause', aim, paused),
    row('kill', aim, killed),
    row('stop', aim, stopped),
    row('disk', aim, killed),
    row('clock', { ...aim, offsetMs: 5000 }, skewed),
  ];
}

const isOfLinks = ({ fault }: Row): boolean => ['partition', 'slow', 'flaky'].includes(fault);
const shapes = ['halves', 'one', 'minority-third', 'majorities-ring', 'bridge', 'isolate-leader', 'one-way'];

const ofProcesses = [
  row('pause', n1, paused, link.healedLinks),
  row('kill', n1, killed, link.healedLinks),
  row('stop', n1, stopped, link.healedLinks),
  row('restart-all', { target: 'all', by: 'kill' }, killed, link.healedLinks),
  row('restart-all', { target: 'all', by: 'stop' }, stopped, link.healedLinks),
];

const powerLoss = (damage: string, check: Check): Row =>
  row('disk', { ...n1, damage }, killed, node.finishedSyncsIntact, check);

const onDisk = (fault: string, params: JsonObject, ...sees: readonly Check[]): Row =>
  row(fault, params, { sees: [node.othersRunning, ...sees], never: [node.sigterm] });
const oneOfRole = { target: 'one', role: 'nodes' };

const leaves = node.takingPart('nodes', { during: false, after: false });
const removal = { sees: [node.takingPart('nodes', { during: false, after: true })], never: [] };
const replacement = { sees: [leaves, node.takingPart('joins', { during: true, after: true })], never: [] };
const lostDisk = { sees: [leaves, node.takingPart('joins', { during: false, after: true })], never: [] };
const addition = { sees: [node.takingPart('nodes', { during: true, after: false })], never: [] };

export const stages: readonly Stage[] = [
  {
    name: 'sockets',
    runtimes: everywhere,
    program: {},
    env: { WAYS: 'datagram,stream,request,connection' },
    faultMs: 400,
    calmMs: 300,
    rows: [
      ...[n1, oneWay].flatMap((aim) => [
        row('partition', { ...aim, mode: 'hold' }, heldCut),
        row('partition', { ...aim, mode: 'drop' }, lossyCut),
        row('partition', { ...aim, mode: 'reset' }, lossyCut),
        row(
          'flaky',
          { ...aim, resetRatio: 1 },
          { ...cut, never: [...cut.never, link.orderlyEnds] },
          link.resetsAtBothEnds,
        ),
      ]),
      row(
        'flaky',
        { ...n1, resetRatio: 0.5 },
        { sees: onlyThoseLinks, never: [link.orderlyEnds] },
        link.someLosses,
      ),
    ],
  },
  {
    name: 'delays',
    runtimes: everywhere,
    program: {},
    env: { WAYS: 'datagram,stream' },
    faultMs: 1000,
    calmMs: 600,
    rows: [n1, oneWay].flatMap((aim) => [
      row('slow', { ...aim, delayMs: 150 }, delayed),
      row('slow', { ...aim, delayMs: 1, jitterMs: 300 }, delayed),
    ]),
  },
  {
    name: 'bandwidth',
    runtimes: everywhere,
    program: {},
    env: { WAYS: 'stream' },
    faultMs: 1000,
    calmMs: 2000,
    rows: [n1, oneWay].map((aim) => row('slow', { ...aim, delayMs: 1, bytesPerSecond: 400 }, throttled)),
  },
  {
    name: 'duplicates',
    runtimes: ['javascript'],
    program: {},
    env: { WAYS: 'datagram' },
    faultMs: 400,
    calmMs: 400,
    rows: [
      row(
        'flaky',
        { ...n1, resetRatio: 0, duplicateRatio: 1 },
        { sees: [link.everyDatagramTwice], never: [] },
      ),
    ],
  },
  {
    name: 'shapes',
    runtimes: ['javascript', 'links'],
    program: { nodes: 5 },
    env: { WAYS: 'datagram' },
    faultMs: 300,
    calmMs: 200,
    rows: shapes.map((shape) => row('partition', { shape, mode: 'drop' }, cut)),
  },
  {
    name: 'targets',
    runtimes: ['javascript'],
    program: {},
    env: { WAYS: 'datagram' },
    faultMs: 300,
    calmMs: 300,
    rows: [
      ...['one', 'minority', 'majority', 'leader'].flatMap((target) => aimedAt({ target })),
      ...aimedAt({ target: 'all' }).filter(({ fault }) => fault !== 'partition'),
    ],
  },
  {
    name: 'roles',
    runtimes: ['javascript'],
    program: { proxy: { run: ['node', 'witness.mjs'] }, clients: 'nodes' },
    env: { WAYS: 'datagram' },
    faultMs: 300,
    calmMs: 300,
    rows: [
      ...aimedAt({ role: 'proxy' }),
      ...aimedAt({ between: ['proxy', 'nodes'] }).filter(isOfLinks),
      row('restart-all', { role: 'proxy' }, killed),
    ],
  },
  {
    name: 'processes',
    runtimes: guests,
    program: {},
    env: { WAYS: 'datagram,stream' },
    faultMs: 300,
    calmMs: 400,
    rows: ofProcesses,
  },
  {
    name: 'a start script',
    runtimes: ['native'],
    program: { run: ['sh', 'start.sh', 'python3', 'witness.py'] },
    env: { WAYS: 'datagram,stream', SHUTDOWN_MS: '200' },
    faultMs: 600,
    calmMs: 400,
    rows: ofProcesses,
  },
  {
    name: 'a start script, a child and a daemon',
    runtimes: real,
    program: { run: ['sh', 'start.sh', 'node', 'witness.mjs'] },
    env: { WAYS: 'datagram,stream', HELPERS: 'yes', SHUTDOWN_MS: '200' },
    faultMs: 1000,
    calmMs: 1000,
    rows: ofProcesses,
  },
  {
    name: 'a slow shutdown',
    runtimes: everywhere,
    program: {},
    env: { WAYS: 'datagram', SHUTDOWN_MS: '1500' },
    faultMs: 2000,
    calmMs: 400,
    rows: [row('stop', n1, { sees: stopped.sees, never: [] })],
  },
  {
    name: 'an endless shutdown',
    runtimes: everywhere,
    program: {},
    env: { WAYS: 'datagram', SHUTDOWN_MS: '60000' },
    faultMs: 2600,
    calmMs: 400,
    rows: [row('stop', n1, { sees: [node.killAfterTwoSeconds, node.oneRestart], never: [] })],
  },
  {
    name: 'clocks',
    runtimes: everywhere,
    program: {},
    env: { WAYS: 'datagram' },
    faultMs: 700,
    calmMs: 300,
    rows: [
      row('clock', { ...n1, offsetMs: 5000 }, skewed),
      row('clock', { ...n1, offsetMs: -5000 }, skewed),
      row(
        'clock',
        { ...n1, driftMs: 125 },
        { ...skewed, sees: [node.clockDrift, node.otherwiseRightClocks] },
      ),
    ],
  },
  {
    name: 'files',
    runtimes: everywhere,
    program: {},
    env: { WAYS: 'datagram', FILES: 'yes' },
    faultMs: 400,
    calmMs: 800,
    rows: [
      row('kill', n1, killed, node.syncedDataIntact, node.unsyncedDataIntact),
      powerLoss('cut', node.unsyncedDataCut),
      powerLoss('tear', node.unsyncedDataTorn),
      powerLoss('flip', node.unsyncedDataFlipped),
    ],
  },
  {
    name: 'failing disks',
    runtimes: ['javascript', 'native', 'links'],
    program: {},
    env: { WAYS: 'datagram', FILES: 'yes' },
    faultMs: 1000,
    calmMs: 800,
    rows: [
      onDisk('disk-error', { ...n1, call: 'sync' }, disk.failedCalls('sync', 'EIO'), disk.holeAfterRestart),
      onDisk('disk-error', { ...oneOfRole, call: 'write' }, disk.failedCalls('write', 'EIO')),
      onDisk('disk-error', { ...n1, call: 'read' }, disk.failedCalls('read', 'EIO')),
      onDisk('disk-full', n1, disk.failedCalls('write', 'ENOSPC')),
      onDisk('disk-full', oneOfRole, disk.failedCalls('write', 'ENOSPC')),
      onDisk('corrupt', { ...n1, how: 'flip', files: '*' }, disk.oneByteAltered),
      onDisk('corrupt', { ...oneOfRole, how: 'zero', files: 'sync*' }, disk.blockZeroed),
      onDisk('corrupt', { ...n1, how: 'truncate' }, disk.endLost),
    ],
  },
  {
    name: 'members',
    runtimes: ['javascript'],
    program: 'raft',
    faultMs: 2000,
    calmMs: 2000,
    rows: [
      { fault: 'membership', params: { mode: 'remove', target: 'leader' }, ...removal },
      { fault: 'membership', params: { mode: 'add', target: 'new' }, ...addition },
      { fault: 'membership', params: { mode: 'remove', target: 'one', role: 'nodes' }, ...removal },
      row('membership', { mode: 'replace', nodes: ['n2'] }, replacement),
      row('rejoin-empty', { nodes: ['n3'] }, lostDisk),
      { fault: 'rejoin-empty', params: { target: 'leader' }, ...lostDisk },
      { fault: 'rejoin-empty', params: { target: 'one', role: 'nodes' }, ...lostDisk },
    ],
  },
];

/** The real rows that CI runs. A busy machine can make a witness miss anything, or send it late, so they have only what holds even then. */
export const briefStage: Stage = {
  name: 'a cut, a pause and a kill',
  runtimes: ['links'],
  program: {},
  env: { WAYS: 'datagram,stream,request,connection' },
  faultMs: 100,
  calmMs: 0,
  rows: [
    {
      fault: 'partition',
      params: { ...n1, mode: 'drop' },
      sees: [link.workingLinks],
      never: [link.pingsAcross, link.responsesAcross, link.connectionsAcross, link.orderlyEnds],
    },
    row('pause', n1, { ...paused, sees: [] }),
    row('kill', n1, { ...killed, sees: [] }),
  ],
};
