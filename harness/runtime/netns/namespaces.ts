/** The network namespaces of nodes, each with a cable to that of the harness. To be used inside `isolatedCommand`. */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import { NamespaceShell } from './namespaceShell.ts';
import { nodeVeth, hostVeth } from './veth.ts';

/** What is carried out in a namespace before it is used. */
export interface Rules {
  readonly ofHarness: string;
  readonly ofNode: string;
}

export class Namespaces {
  private readonly rules: Rules;
  /** There once there are nodes. */
  private harness: NamespaceShell | undefined;
  private readonly shells = new Map<NodeId, NamespaceShell>();

  constructor(rules: Rules) {
    this.rules = rules;
  }

  get nodes(): readonly NodeId[] {
    return [...this.shells.keys()];
  }

  async add(nodes: readonly NodeId[]): Promise<void> {
    if (this.harness === undefined) {
      this.harness = new NamespaceShell();
      await this.harness.run(this.rules.ofHarness);
    }
    await Promise.all(nodes.map((node) => this.open(node)));
  }

  /** Carries out commands in the namespace of a node, or of the harness. */
  async run(where: NodeId | 'harness', script: string): Promise<void> {
    await (where === 'harness' ? this.harness : this.shells.get(where))?.run(script);
  }

  /** The words that start a command in the namespace of a node. It replaces them: its process id is that of the caller's child. */
  enter(node: NodeId): readonly string[] {
    return ['nsenter', `--net=${this.processFolder(node)}/ns/net`];
  }

  /** Where the kernel tells of the connections of a node. */
  tablesOf(node: NodeId): string {
    return `${this.processFolder(node)}/net`;
  }

  close(): void {
    for (const shell of [this.harness, ...this.shells.values()]) shell?.close();
  }

  private processFolder(node: NodeId): string {
    return `/proc/${this.shells.get(node)?.processId}`;
  }

  private async open(node: NodeId): Promise<void> {
    const shell = new NamespaceShell(['unshare', '--net']);
    this.shells.set(node, shell);
    // Its namespace is there once it answers.
    await shell.run(':');
    await this.run('harness', hostVeth(node, shell.processId));
    await shell.run([nodeVeth(node), this.rules.ofNode].join('\n'));
  }
}
