/** One guest's view of Node: its globals, its `process` object and its built-in modules. */
import { isBuiltin } from 'node:module';
import { resolve } from 'node:path';
import { EventEmitter } from 'node:events';
import type { Machine } from '../machine.ts';
import { Clocks } from './clocks.ts';
import { refuseFor, stopRefusingFor } from './closedList.ts';
import { CommonJs } from './commonJs.ts';
import { userId } from './fileStats.ts';
import { createModule, type ModuleParts } from './modules.ts';
import { createFetch } from './network/fetch.ts';
import { NetworkHost } from './network/host.ts';
import type { Http } from './network/http.ts';
import { Realm, type Global } from './realm.ts';
import { SharedObjects } from './sharedObjects.ts';
import { createStdio, type Stdio } from './stdio.ts';
import { guardAs, unsupportedValue } from './unsupported.ts';
import type { ProbedCode } from './source/probedCode.ts';
import { Tracer } from './source/tracer.ts';

/**
 * Node's globals. Those that a realm lacks do real I/O or finish in real time. Plain data is what a library has left in this
 * process, and `gc` comes from a flag.
 */
const nodeGlobals = Object.getOwnPropertyNames(globalThis).filter((name) => {
  if (!/^[a-z]/.test(name)) return /^[A-Z]/.test(name);
  const descriptor = Object.getOwnPropertyDescriptor(globalThis, name)!;
  return name !== 'gc' && ('get' in descriptor || typeof descriptor.value === 'function');
});

const parentPid = 1;

/** Members of `process` that depend on how it was started. A worker is a child process with flags, and a guest is not. */
const unsetMembers = [
  ...['send', 'disconnect', 'connected', 'channel', 'exitCode', 'mainModule', 'domain', 'sourceMapsEnabled'],
  ...['noDeprecation', 'throwDeprecation', 'traceDeprecation', 'noProcessWarnings', 'traceProcessWarnings'],
];
const unset = Object.fromEntries(unsetMembers.map((name) => [name, undefined]));

export class Environment implements ModuleParts {
  readonly machine: Machine;
  readonly realm = new Realm();
  readonly clocks: Clocks;
  readonly network: NetworkHost;
  readonly stdio: Stdio;
  readonly tracer: Tracer;
  readonly process: EventEmitter;
  readonly commonJs: CommonJs;
  private readonly shared = new SharedObjects();
  private readonly modules = new Map<string, unknown>();

  constructor(machine: Machine, code: ProbedCode) {
    const { realm } = this;
    const { global } = realm;
    this.machine = machine;
    this.clocks = new Clocks(machine);
    this.tracer = new Tracer(code, machine, global);
    this.network = new NetworkHost(machine, this.clocks, realm, this.tracer);
    this.stdio = createStdio(machine, this.tracer);
    this.process = this.createProcess();
    this.commonJs = new CommonJs(this);
    this.clocks.install(global);
    compileAtOnce(global);
    neverCollect(global);
    forwardRequire(global);
    const prng = machine.prng.fork('Math.random');
    global.Math.random = () => prng.next() + prng.next() / 2 ** 32;
    Object.assign(global, { process: this.process, console: this.stdio.console });
    realm.defineLazily('crypto', () => (this.require('crypto') as { webcrypto: unknown }).webcrypto);
    realm.defineLazily('fetch', () => createFetch(this.network, this.require('http') as Http));
    if (nodeGlobals.includes('navigator')) realm.defineLazily('navigator', () => createNavigator(machine));
    // It needs an option of Node.
    if (nodeGlobals.includes('localStorage')) realm.defineLazily('localStorage', () => undefined);
    for (const name of nodeGlobals.filter((one) => !(one in global)))
      realm.defineLazily(name, () => unsupportedValue(machine, name));
  }

  readonly require = (specifier: string): unknown => {
    const name = specifier.replace(/^node:/, '');
    if (!this.modules.has(name)) this.modules.set(name, createModule(name, this));
    return this.modules.get(name);
  };

  /** Call before each step, so that the guest sees its own changes to Node's classes, and no others. */
  enter(): void {
    this.shared.enter();
    refuseFor(this.machine);
    this.tracer.enter();
  }

  /** Must be called when the guest has ended, or it stays in memory. */
  release(): void {
    this.shared.release();
    stopRefusingFor(this.machine);
    this.tracer.end();
    this.network.release();
  }

  private createProcess(): EventEmitter {
    const { machine, clocks } = this;
    const { stdin, stdout, stderr } = this.stdio;
    const { platform, arch, version, versions, release, execPath } = process;
    const guestProcess = new EventEmitter();
    let isExiting = false;
    const exit = (code: unknown = Reflect.get(guestProcess, 'exitCode') ?? 0): never => {
      if (!isExiting) {
        isExiting = true;
        guestProcess.emit('exit', code);
      }
      machine.exit(`exited with code ${String(code)}`);
      // Unwinds the guest's stack. Whatever still runs has no effect.
      throw new Error('the process has exited');
    };
    const memory = { rss: 0, heapTotal: 0, heapUsed: 0, external: 0, arrayBuffers: 0 };
    Object.assign(guestProcess, unset, {
      ...{ stdin, stdout, stderr, platform, arch, version, versions, release, execPath, exit },
      ...{
        title: 'node',
        argv0: 'node',
        ppid: parentPid,
        config: process.config,
        features: process.features,
      },
      argv: [execPath, machine.script, ...machine.args],
      // Packages such as axios recognise Node by this.
      [Symbol.toStringTag]: 'process',
      execArgv: [],
      debugPort: 9229,
      allowedNodeEnvironmentFlags: process.allowedNodeEnvironmentFlags,
      ...Object.fromEntries(['getuid', 'getgid', 'geteuid', 'getegid'].map((name) => [name, () => userId])),
      env: { ...machine.env },
      pid: machine.pid,
      kill: (pid: unknown, signal: unknown) => probeProcess(machine, Number(pid), signal),
      cwd: () => resolve(machine.workingDirectory, machine.subfolder ?? '.'),
      hrtime: clocks.hrtime,
      uptime: () => clocks.uptimeMs() / 1000,
      nextTick: process.nextTick.bind(process),
      memoryUsage: Object.assign(() => memory, { rss: () => 0 }),
      emitWarning: (warning: unknown) => machine.write('stderr', `Warning: ${String(warning)}\n`),
      getBuiltinModule: (name: string) => (isBuiltin(name) ? this.require(name) : undefined),
    });
    return guardAs(machine, 'process', guestProcess, process);
  }
}

/** `process.kill`, as far as a pid file needs it: signal 0 asks whether a process is alive. Only the node and its parent are. */
function probeProcess(machine: Machine, pid: number, signal: unknown): true {
  if (signal !== 0 || !(pid > 0)) return machine.unsupported('process.kill');
  if (pid === machine.pid || pid === parentPid) return true;
  throw Object.assign(new Error('kill ESRCH'), { errno: -3, code: 'ESRCH', syscall: 'kill' });
}

/** Packages read it to tell Node from a browser. */
function createNavigator(machine: Machine): object {
  const real = Reflect.get(globalThis, 'navigator') as { userAgent: string; platform: string };
  const { userAgent, platform } = real;
  const own = { userAgent, platform, hardwareConcurrency: 1, language: 'en-US', languages: ['en-US'] };
  return guardAs(machine, 'navigator', own, real);
}

interface Wasm {
  readonly Module: new (bytes: unknown) => object;
  readonly Instance: new (module: object, imports: unknown) => object;
}

/** V8 would compile WebAssembly on another thread, and finish at a real time. */
function compileAtOnce(global: Global): void {
  const wasm = Reflect.get(global, 'WebAssembly') as Wasm;
  const later = (compute: () => unknown): Promise<unknown> => global.Promise.resolve().then(compute);
  Object.assign(wasm, {
    compile: (bytes: unknown) => later(() => new wasm.Module(bytes)),
    instantiate: (source: unknown, imports: unknown) =>
      later(() => {
        if (source instanceof wasm.Module) return new wasm.Instance(source, imports);
        const module = new wasm.Module(source);
        return { module, instance: new wasm.Instance(module, imports) };
      }),
  });
}

/** When garbage is collected is a matter of chance, and JavaScript allows that it never is. */
function neverCollect(global: Global): void {
  const targets = new WeakMap<object, WeakKey>();
  global.WeakRef = new Proxy(global.WeakRef, {
    construct(Weak, [target]: [WeakKey], subclass) {
      const reference = Reflect.construct(Weak, [target], subclass) as object;
      targets.set(reference, target);
      return reference;
    },
  });
  global.FinalizationRegistry.prototype.register = () => undefined;
}

/** A program may give its ES modules a global `require`. The bundle calls that `require$`. */
function forwardRequire(global: Global): void {
  Object.defineProperty(global, 'require', {
    configurable: true,
    get: () => global['require$'],
    set(value: unknown) {
      global['require$'] = value;
    },
  });
}
