/** Turns a test from `defineReplicas` into an ordinary one, with one role whose server is serve.ts. */
import { projectFile } from '../../../build/projectFile.ts';
import { UsageError } from '../../../contract/exit.ts';
import { message } from '../../../contract/messages/index.ts';
import type { FaultKind, System } from '../../../contract/system.ts';
import { faultsOf } from '../../../faults/index.ts';
import type { SystemUnderTest } from '../../systemUnderTest.ts';
import type { CustomOperations, CustomTest, FaultName, ServerRole, TestNode } from '../defineTest.ts';
import { connectToReplica, type ReplicaConnection } from './connection.ts';
import type { ReplicasTest } from './defineReplicas.ts';
import { realPlatform } from './platform.ts';
import { placeVariable, replicaPort, type Place } from './wire.ts';

const countDefault = 3;
/** Within less time, a message may still be waiting for the network, a new connection or its turn in link.ts. */
const convergeSecondsMin = 2;
/** Most libraries keep their state in memory, so none of these ends a process. */
const faultsDefault: readonly FaultName[] = ['partition', 'slow', 'flaky', 'pause'];
const endingKinds: readonly FaultKind[] = ['crashes', 'disks', 'bad-disks'];

/** Other definitions say how to start a server, or how to connect to one. */
export function isReplicas(exported: unknown): exported is ReplicasTest {
  const has = (field: string): boolean => field in Object(exported);
  return ['start', 'view'].some(has) && !['command', 'connect'].some(has);
}

export function replicasAsTest(replicas: ReplicasTest, file: string, platform = realPlatform): CustomTest {
  const {
    start: _start,
    transport: _transport,
    count = countDefault,
    operations,
    view,
    state,
    convergeSeconds,
    ...shared
  } = replicas;
  const names = [...Object.keys(operations), ...(view ? ['view'] : [])];
  const test = {
    ...(view && shared.spec === undefined && { guarantee: 'convergence' }),
    ...(shared.protocol === undefined && count > 1 && { writeOrder: 'merged' }),
    ...shared,
    ...(convergeSeconds !== undefined && { convergeSeconds: Math.max(convergeSeconds, convergeSecondsMin) }),
    faults: shared.faults ?? faultsDefault,
    nodes: { replica: roleOf(file, count) },
    connect: ({ address }: TestNode) => connectToReplica(address, platform),
    isOpen: (connection: ReplicaConnection) => connection.isOpen(),
    close: (connection: ReplicaConnection) => connection.close(),
    operations: Object.fromEntries(names.map((f) => [f, remoteOperation(f)])),
    ...(view && { final: { f: 'view' } }),
    ...(state && { state: (connection: ReplicaConnection) => connection.ask({ type: 'state' }) }),
  };
  return test as unknown as CustomTest;
}

function remoteOperation(f: string): CustomOperations<ReplicaConnection>[string] {
  return (connection, value, key) => connection.ask({ type: 'call', f, value, key });
}

function roleOf(file: string, count: number): ServerRole {
  return {
    count,
    port: replicaPort,
    command: () => [process.execPath, projectFile('harness/build/startReplica.js'), file],
    // Each replica loads the test file, which may choose what it exports by a variable.
    env: (node) => ({ ...process.env, [placeVariable]: JSON.stringify(placeOf(node)) }),
  };
}

function placeOf(node: TestNode): Place {
  const { name, number, folder, options } = node;
  const addresses = Object.fromEntries(node.nodesOf(node.role).map((one) => [one.name, one.address]));
  return { name, number, folder, options, addresses };
}

/** A process takes its unsent messages with it, so a transport that must not lose any rules out the faults that end one. */
export function withTransportKept(target: SystemUnderTest, { transport }: ReplicasTest): SystemUnderTest {
  if (transport?.loses) return target;
  const ending = faultsOf(...endingKinds);
  const model: System = {
    ...target.model,
    survives: (options) => target.model.survives(options).filter((kind) => !endingKinds.includes(kind)),
  };
  return {
    ...target,
    model,
    baseModel: model,
    // Otherwise a pass would suggest a power loss, which no system claims to survive.
    access: { ...target.access, immune: { disks: message('own.crash-loses-messages', { fault: 'disk' }) } },
    validateFaults(faults) {
      const fault = faults.find((name) => ending.includes(name));
      if (fault !== undefined) throw new UsageError(message('own.crash-loses-messages', { fault }));
    },
  };
}
