/** Builds the node objects that the functions of a deployment receive, from the places that a runtime chose. */
import type { NodeId } from '../../base/ids.ts';
import { choose } from '../../text/choice.ts';
import { HarnessError, UsageError } from '../../contract/exit.ts';
import type { NodePlace } from '../../runtime/process/program.ts';
import { whereIs } from '../database/installed.ts';
import type { Deployment, Role, RoleNode } from './deployment.ts';
import { dropRoot } from '../database/dropRoot.ts';

/** What a runtime provides to the nodes. */
export interface Site {
  /** The number of concurrent clients. */
  readonly clients: number;
  readonly losesPower?: boolean;
  readonly placeOf: (node: NodeId) => NodePlace;
  readonly run: (node: NodeId, command: readonly string[]) => Promise<string>;
}

export interface PlacedNode {
  readonly role: Role;
  /** For clients and faults, and for the functions of other roles. */
  readonly node: RoleNode;
  /** For the functions of its own role. It differs from `node` only if the role has its own options. */
  readonly own: RoleNode;
}

export class RoleNodes {
  /** In node order. */
  readonly all: readonly PlacedNode[];
  private readonly deployment: Deployment;
  private readonly site: Site;

  constructor(deployment: Deployment, site: Site) {
    this.deployment = deployment;
    this.site = site;
    this.all = deployment.roles.flatMap((role) => {
      // One array for the whole role: etcd's client tells clusters apart by its identity.
      const addresses = role.members.map(({ node }) => site.placeOf(node).host);
      return role.members.map(({ node: name }, at) => {
        const node = this.create(role, name, at + 1, addresses);
        return { role, node, own: role.options === undefined ? node : { ...node, options: role.options } };
      });
    });
  }

  at(name: NodeId): PlacedNode {
    const found = this.all.find(({ node }) => node.name === name);
    if (found === undefined) throw new HarnessError(`there is no node ${name}`);
    return found;
  }

  /** Throws UsageError if there is no such role. */
  inRole(name: string): readonly RoleNode[] {
    choose('role', this.deployment.roles, name);
    return this.all.filter(({ role }) => role.name === name).map(({ node }) => node);
  }

  private urlOf(role: string): string {
    const url = this.inRole(role)[0]?.url ?? '';
    if (url === '') throw new UsageError(`the role ${role} has no port, and so no URL`);
    return url;
  }

  private create(role: Role, name: NodeId, number: number, addresses: readonly string[]): RoleNode {
    const { clients, losesPower = false, placeOf, run } = this.site;
    const { host: address, dataDirectory: folder } = placeOf(name);
    return {
      ...{ name, role: role.name, number, address, folder, clients, losesPower },
      // A port that the runtime chose changes if another program takes it before the node first listens.
      get port() {
        return placeOf(name).port;
      },
      get url() {
        if (role.readyWhen === 'runs') return '';
        const host = `${address}:${placeOf(name).port}`;
        return role.url?.(host) ?? `http://${host}`;
      },
      addresses,
      options: { ...role.options, ...this.deployment.options },
      urlOf: (other) => this.urlOf(other),
      nodesOf: (other) => this.inRole(other),
      program: (wanted) => pathOf(role, wanted),
      run: (command) => run(name, [...(role.dropRoot === true ? dropRoot() : []), ...command]),
    };
  }
}

function pathOf({ programs = [], name }: Role, wanted: string): string {
  const program = programs.find((one) => one.name === wanted);
  const path = program === undefined ? null : whereIs(program);
  if (path === null)
    throw new HarnessError(`${wanted} is not installed, or is not listed in the "programs" of ${name}`);
  return path;
}
