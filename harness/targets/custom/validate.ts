/** Checks the shape of a user's test or system definition, which may come from untyped JavaScript. */
import { closest } from '../../base/closest.ts';
import { actionFields } from '../../contract/action.ts';
import { faultNamed } from '../../faults/index.ts';
import type { Database } from '../database/database.ts';
import type { CustomFault, CustomTest, DatabaseRole, Hosts, ServerRole, WorkloadTest } from './defineTest.ts';
import type { ReplicasTest, ReplicaTransport } from './replicas/defineReplicas.ts';
import { ownFaultName } from '../../contract/ownFaultName.ts';

/** Problems stop the run. Warnings are about fields that would be ignored. */
export interface Findings {
  readonly problems: string[];
  readonly warnings: string[];
  /** Set if an unknown field is a problem. */
  readonly isStrict?: true;
}

type Fields = Readonly<Record<string, unknown>>;
/** The kind of each field. `!` marks a required field. */
type Shape<T = Fields> = Readonly<Record<keyof T, Kind | `${Kind}!`>>;
type Kind = keyof typeof kinds;

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;
const isPositive = (value: unknown): boolean => typeof value === 'number' && value > 0;
const kinds = {
  function: ['a function', (value) => typeof value === 'function'],
  string: ['a string', (value) => typeof value === 'string' && value !== ''],
  number: ['a positive number', isPositive],
  integer: ['a positive whole number', (value) => isPositive(value) && Number.isInteger(value)],
  boolean: ['true or false', (value) => typeof value === 'boolean'],
  array: ['an array', Array.isArray],
  object: ['an object', isObject],
  spec: ['an object or a name', (value) => isObject(value) || typeof value === 'string'],
  call: ['an object or a function', (value) => isObject(value) || typeof value === 'function'],
  any: ['', () => true],
} as const satisfies Readonly<Record<string, readonly [string, (value: unknown) => boolean]>>;

const client = {
  connect: 'function!',
  close: 'function',
  isOpen: 'function',
  setup: 'function',
  status: 'function',
  routesRequests: 'boolean',
  operations: 'object!',
  timeoutMs: 'number',
  readySeconds: 'number',
} as const;
const server = {
  port: 'integer!',
  command: 'function!',
  env: 'function',
  programs: 'array',
  prepare: 'function',
  started: 'function',
  // Definitions may have other uses for these names. Only a pair of functions counts as hooks.
  join: 'any',
  leave: 'any',
} as const;
const system: Shape<Database> = {
  name: 'string!',
  workloads: 'array!',
  claim: 'function!',
  ...server,
  ...client,
  close: 'function!',
  summary: 'any',
  nodesDefault: 'integer',
  nodesWith: 'function',
  options: 'array',
  compare: 'function',
  refuses: 'function',
  judged: 'function',
  immune: 'object',
  first: 'any',
  operate: 'function',
  workingDirectory: 'string',
  syncsInstantly: 'any',
  protocol: 'any',
  url: 'function',
};
const test = {
  name: 'string',
  nodes: 'object!',
  hosts: 'object',
  clients: 'string',
  ...client,
  options: 'object',
  compare: 'array',
  faults: 'array',
  checkers: 'object',
  state: 'function',
  protocol: 'string',
  writeOrder: 'string',
  convergeSeconds: 'number',
} as const;
const withOperations: Shape<CustomTest> = {
  ...test,
  workload: 'string',
  generate: 'function!',
  final: 'call',
  finalSeconds: 'number',
  spec: 'spec',
  guarantee: 'string',
};
const withWorkload: Shape<WorkloadTest> = { ...test, workload: 'string!', guarantee: 'string!' };
const serverRole: Shape<ServerRole> = { ...server, port: 'integer', count: 'integer', dropRoot: 'boolean' };
const databaseRole: Shape<DatabaseRole> = { system: 'string!', count: 'integer', set: 'object' };
const hostFields: Shape<Hosts> = {
  shell: 'function!',
  pid: 'function',
  start: 'function',
  log: 'function',
  addresses: 'function',
  port: 'integer',
};
const builtInFault: Shape = { kind: 'string!', durationMs: 'number' };
const fault: Shape<CustomFault> = { name: 'string!', role: 'string', start: 'function!', stop: 'function' };
const replicas: Shape<ReplicasTest> = {
  name: 'string',
  count: 'integer',
  transport: 'object',
  start: 'function!',
  operations: 'object!',
  generate: 'function!',
  view: 'function',
  state: 'function',
  protocol: 'string',
  writeOrder: 'string',
  spec: 'spec',
  guarantee: 'string',
  checkers: 'object',
  options: 'object',
  faults: 'array',
  timeoutMs: 'number',
  readySeconds: 'number',
  convergeSeconds: 'number',
};
const replicaTransport: Shape<ReplicaTransport> = {
  loses: 'boolean',
  duplicates: 'boolean',
  reorders: 'boolean',
};

/** The test that they become is validated too. */
export function problemsOfReplicas(definition: Fields): readonly string[] {
  // A misspelled `transport` or `view` would make a pass mean less.
  const problems: string[] = [];
  const strict: Findings = { problems, warnings: [], isStrict: true };
  checkShape(definition, replicas, '', strict);
  if (problems.length > 0) return problems;
  const { operations, transport = {}, view } = definition;
  checkShape(transport as Fields, replicaTransport, 'transport.', strict);
  checkFunctions(operations as Fields, 'operations.', strict);
  if ('view' in (operations as Fields))
    problems.push("the operation name 'view' is taken by the final reads");
  if (view === undefined && checksNothing(definition))
    problems.push('the test checks nothing: add a view, a spec or checkers');
  return problems;
}

export function validateSystem(definition: Fields): Findings {
  const findings: Findings = { problems: [], warnings: [] };
  checkShape(definition, system, '', findings);
  // Definitions may have another use for this name, so it is no error.
  const { protocol, status } = definition;
  if (protocol !== undefined && (protocol !== 'raft' || status === undefined))
    findings.warnings.push("protocol was ignored: it must be 'raft', and needs a status function");
  checkBuiltInOperations(definition, findings);
  return findings;
}

export function validateTest(definition: Fields): Findings {
  const findings: Findings = { problems: [], warnings: [] };
  const { problems } = findings;
  const { workload, checkers = {}, options = {}, operations = {}, nodes, faults = [] } = definition;
  checkShape(definition, workload === undefined ? withOperations : withWorkload, '', findings);
  if (problems.length > 0) return findings;
  if (workload !== undefined) checkBuiltInOperations(definition, findings);
  else if (checksNothing(definition))
    problems.push('the test checks nothing: add a spec, checkers or the guarantee convergence');
  if ((definition['protocol'] ?? 'raft') !== 'raft') problems.push("protocol must be 'raft'");
  const { writeOrder = 'log' } = definition;
  if (writeOrder !== 'log' && writeOrder !== 'merged') problems.push("writeOrder must be 'log' or 'merged'");
  if (definition['protocol'] !== undefined && definition['state'] === undefined)
    problems.push('protocol needs a state function');
  checkFunctions(operations as Fields, 'operations.', findings);
  if (!Array.isArray(checkers)) checkFunctions(checkers as Fields, 'checkers.', findings);
  else if (!checkers.every((one) => isObject(one) && one['name'] && typeof one['check'] === 'function'))
    problems.push(
      'checkers must be an object of functions, or an array of objects that each have a name and a check function',
    );
  for (const [name, values] of Object.entries(options as Fields))
    if (!Array.isArray(values) || values.length === 0 || values.some((value) => typeof value !== 'string'))
      problems.push(`options.${name} must be an array of strings; the first is the default`);
  for (const name of (definition['compare'] ?? []) as readonly string[])
    if (!Object.hasOwn(options as Fields, name))
      problems.push(`compare names ${JSON.stringify(name)}, which is not one of the test's options`);
  checkNodes(nodes as Fields, findings);
  checkHosts(definition, findings);
  checkClients(nodes as Fields, definition['clients'] as string | undefined, findings);
  checkFaults(
    faults as readonly unknown[],
    Array.isArray(nodes) ? [] : Object.keys(nodes as Fields),
    findings,
  );
  return findings;
}

function checksNothing({ spec, checkers = {}, guarantee }: Fields): boolean {
  return spec === undefined && Object.keys(checkers as Fields).length === 0 && guarantee !== 'convergence';
}

function checkNodes(nodes: Fields, findings: Findings): void {
  const { problems } = findings;
  if (Object.keys(nodes).length === 0) problems.push('nodes is empty');
  for (const [name, role] of Object.entries(nodes)) {
    if (Array.isArray(nodes)) {
      // The message omits the URL, because it may contain a password.
      if (!URL.canParse(String(role)) || new URL(String(role)).hostname === '')
        problems.push(`nodes[${name}] must be the URL of one node, such as http://localhost:8080`);
    } else if (isObject(role))
      checkShape(role, 'system' in role ? databaseRole : serverRole, `nodes.${name}.`, findings);
    else if (typeof role !== 'string')
      problems.push(`nodes.${name} must be an object or the name of a database`);
  }
}

function checkHosts({ hosts, nodes }: Fields, findings: Findings): void {
  if (hosts === undefined) return;
  checkShape(hosts as Fields, hostFields, 'hosts.', findings);
  if (!Array.isArray(nodes))
    findings.problems.push('with hosts, nodes must be the URLs of a running cluster');
}

function checkClients(nodes: Fields, clients: string | undefined, { problems }: Findings): void {
  const roles = Array.isArray(nodes) ? [] : Object.entries(nodes);
  const serving = roles
    .filter(([, role]) => !isObject(role) || 'system' in role || role['port'] !== undefined)
    .map(([name]) => name);
  if (roles.length > 0 && serving.length === 0) problems.push('no role has a port for clients to connect to');
  else if (clients !== undefined && !serving.includes(clients))
    problems.push(
      `clients must name a role that has a port (${serving.join(', ') || 'there is none'}), not '${clients}'`,
    );
}

function checkFaults(faults: readonly unknown[], roles: readonly string[], findings: Findings): void {
  const { problems } = findings;
  const seen = new Set<unknown>();
  for (const [at, one] of faults.entries()) {
    if (typeof one === 'string') continue;
    const fields = isObject(one) ? one : {};
    const { name, role, durationMs } = fields;
    if (!('start' in fields)) {
      // Its other fields are parameters, which are checked once the cluster's size is known.
      if ('kind' in fields) {
        checkShape({ kind: fields['kind'], durationMs }, builtInFault, `faults[${at}].`, findings);
        continue;
      }
      const meant = faultNamed(String(name ?? fields['fault']))?.name;
      if (meant !== undefined) {
        problems.push(
          `faults[${at}] needs kind: '${meant}' to be the built-in fault, with its parameters beside it`,
        );
        continue;
      }
    }
    checkShape(fields, fault, `faults[${at}].`, findings);
    if (typeof name !== 'string') continue;
    // Names appear in comma-separated lists, and in the history after `start-`.
    if (!/^[\w-]+$/.test(name))
      problems.push(`the fault name '${name}' may contain only letters, digits, - and _`);
    if (
      faultNamed(ownFaultName(name)) !== undefined ||
      ['all', 'none'].includes(name) ||
      seen.has(ownFaultName(name))
    )
      problems.push(`the fault name '${name}' is already in use`);
    if (typeof role === 'string' && !roles.includes(role))
      problems.push(
        `the fault ${name} names the unknown role '${role}'${suggestion(role, roles) || `; the roles are ${roles.join(', ') || 'none'}`}`,
      );
    seen.add(ownFaultName(name));
  }
}

function checkBuiltInOperations({ operations }: Fields, { warnings }: Findings): void {
  const known = Object.keys(actionFields).filter((kind) => kind !== 'call');
  for (const name of Object.keys(operations ?? {}).filter((one) => !known.includes(one)))
    warnings.push(
      `the operation '${name}' is never called: no built-in workload uses it${suggestion(name, known)}`,
    );
}

function checkFunctions(fields: Fields, path: string, findings: Findings): void {
  checkShape(
    fields,
    Object.fromEntries(Object.keys(fields).map((name) => [name, 'function!'])),
    path,
    findings,
  );
}

function checkShape(
  fields: Fields,
  shape: Shape,
  path: string,
  { problems, warnings, isStrict }: Findings,
): void {
  const names = Object.keys(shape);
  const missing = names.filter((name) => shape[name]?.endsWith('!') && fields[name] === undefined);
  if (missing.length > 0) problems.push(`missing fields: ${missing.map((name) => path + name).join(', ')}`);
  for (const [name, value] of Object.entries(fields)) {
    if (value === undefined) continue;
    if (!names.includes(name)) {
      if (isStrict) problems.push(`there is no field '${path}${name}'${suggestion(name, names)}`);
      else warnings.push(`the unknown field '${path}${name}' was ignored${suggestion(name, names)}`);
      continue;
    }
    const [expected, isValid] = kinds[shape[name]?.replace('!', '') as Kind];
    if (!isValid(value)) problems.push(`${path}${name} must be ${expected}`);
  }
}

function suggestion(name: string, names: readonly string[]): string {
  const nearest = closest(name, names);
  return nearest === null ? '' : `; did you mean '${nearest}'?`;
}
