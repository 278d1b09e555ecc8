/** The hosts of one isolated program. They are started when a run first needs them, and serve later runs too. */
import type { Guest, Machine } from '../machine.ts';
import type { NodeLaunch } from '../nodeLaunch.ts';
import { python } from '../python/language.ts';
import { PythonGuest } from '../python/pythonGuest.ts';
import type { Isolation, VirtualProgram } from '../transport.ts';
import { Host } from './host.ts';
import type { Programs } from './protocol.ts';
import { RemoteGuest } from './remoteGuest.ts';
import { RemotePython } from './remotePython.ts';

export class Hosts {
  private readonly program: VirtualProgram;
  private readonly isolation: Isolation;
  private readonly started = new Map<string, Promise<Host>>();
  /** By script. As without isolation, a script is loaded with the command of the first node that runs it. */
  private readonly scripts = new Map<string, Programs[number]>();

  constructor(program: VirtualProgram, isolation: Isolation) {
    this.program = program;
    this.isolation = isolation;
  }

  /** Throws Unsupported, ProgramError or HarnessError. */
  async load(nodes: readonly NodeLaunch[], submitted: string): Promise<((machine: Machine) => Guest)[]> {
    for (const { script, origin, language } of nodes)
      if (!this.scripts.has(script))
        this.scripts.set(script, { origin, precompiled: await language.precompile?.() });
    for (const [key, host] of this.started) if (!(await host).isRunning) this.started.delete(key);
    // Nodes in one host could share memory and files. Without a sandbox, they can do that anyway.
    const isShared = this.isolation === 'process' || this.program.sharesFolder === true;
    return Promise.all(
      nodes.map(async (launch) => {
        const host = await this.hostFor(isShared ? '' : launch.node, isShared ? nodes : [launch], submitted);
        if (launch.language === python)
          return (machine: Machine) => new PythonGuest(machine, new RemotePython(machine, host));
        return (machine: Machine) => new RemoteGuest(machine, host);
      }),
    );
  }

  /** Resolves when they have ended. */
  async close(): Promise<void> {
    const hosts = await Promise.allSettled(this.started.values());
    this.started.clear();
    for (const host of hosts) if (host.status === 'fulfilled') await host.value.close();
  }

  private hostFor(owner: string, nodes: readonly NodeLaunch[], submitted: string): Promise<Host> {
    const scripts = [...new Set(nodes.map(({ script }) => script))];
    const runsPython = nodes.some(({ language }) => language === python);
    const key = JSON.stringify([owner, scripts]);
    const programs = scripts.flatMap((script) => this.scripts.get(script) ?? []);
    const interpreters = programs.map(({ origin }) => origin.command[0] ?? '');
    const place = { isolation: this.isolation, folder: this.program.folder, submitted, interpreters };
    const host = this.started.get(key) ?? Host.start(place, programs, runsPython);
    this.started.set(key, host);
    return host;
  }
}
