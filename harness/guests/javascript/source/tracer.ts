/** Says what one guest runs of its own files: always its statements, and in a recorded run the lines behind messages and errors. */
import { types } from 'node:util';
import { promiseHooks } from 'node:v8';
import { orElse } from '../../../base/orElse.ts';
import type { Machine } from '../../machine.ts';
import { framesMax, type Frame } from '../../source/notes.ts';
import { bundleName, type ProbedCode } from './probedCode.ts';
import { hooks } from './probes.ts';

export type Site = readonly ['site', calls: readonly Frame[], before: readonly Frame[]];

/** Watching is slow, and must not make a long step look endless. */
const watchedPerStep = 200_000;
/** Enough to get through the frames of streams and middleware. */
const stackDepth = 60;
const failure =
  /ECONN|EPIPE|ENETUNREACH|ENOTFOUND|fetch|socket|connect|abort|timed? ?out|unavailable|axios|http|status|rpc/i;
const framePattern = new RegExp(`${bundleName}:(\\d+):(\\d+)\\)?$`, 'gm');

export class Tracer {
  private readonly code: ProbedCode;
  private readonly machine: Machine;
  private readonly global: object;
  private readonly marks: Uint8Array;
  /** The last statement that each function ran in this step, by the function's line. The latest comes last. */
  private readonly trail = new Map<number, Frame>();
  /** The statements that this step has reported. */
  private readonly noted = new Set<number>();
  private hasResponded = false;
  private watchedLeft = 0;
  private readonly pinned = new WeakMap<object, Site | undefined>();
  /** The latest call of each gRPC method. */
  private readonly rpcs = new Map<unknown, Site | undefined>();
  /** The `return` that waits for each promise. */
  private readonly returns = new WeakMap<object, number>();
  private stopHook: (() => void) | undefined;
  /** After an exit or a power loss, the simulator throws to unwind the stack. No error from then on is the program's. */
  private hasEnded = false;

  constructor(code: ProbedCode, machine: Machine, global: object) {
    this.code = code;
    this.machine = machine;
    this.global = global;
    this.marks = new Uint8Array(code.probes.length);
    this.define(hooks.ran, this.marks);
    this.define(hooks.caught, (id: number, error: unknown) => this.caught(id, error));
    this.define(hooks.handler, (id: number, handler: unknown) => this.watchedHandler(id, handler));
    this.define(hooks.result, undefined);
    this.define(hooks.returned, (id: number) => this.returned(id));
    this.define(hooks.rpc, (method: unknown) => void this.rpcs.set(method, this.request()));
    if (machine.tracesLines)
      this.stopHook = promiseHooks.onSettled((promise) => this.settled(promise)) as () => void;
  }

  /** Precedes each step. */
  enter(): void {
    if (!this.machine.tracesLines) return;
    if (this.watchedLeft === 0)
      this.define(hooks.ran, new Proxy({}, { set: (_, id) => this.ran(Number(id)) }));
    this.watchedLeft = watchedPerStep;
    this.trail.clear();
    this.noted.clear();
  }

  /** The site of a request that is made now. Undefined unless the run is recorded. */
  request(path?: unknown): Site | undefined {
    if (!this.machine.tracesLines) return undefined;
    const calls = this.stack().map(({ frame }) => frame);
    return this.rpcs.get(path) ?? (calls.length > 0 ? ['site', calls, []] : this.response());
  }

  /** Also has the functions that ran before, because a framework responds after the handler has returned. */
  response(): Site | undefined {
    if (!this.machine.tracesLines) return undefined;
    const stack = this.stack();
    const ended = [...this.trail].filter(
      ([line]) => !stack.some(({ functionLine }) => functionLine === line),
    );
    this.hasResponded = true;
    return [
      'site',
      stack.map(({ frame }) => frame),
      ended
        .slice(-framesMax)
        .map(([, frame]) => frame)
        .reverse(),
    ];
  }

  /** For a request or a socket that Node writes later, from its own code. */
  pin(carrier: object, site: Site | undefined): void {
    if (site !== undefined) this.pinned.set(carrier, site);
  }

  pinnedTo(carrier: object): Site | undefined {
    return this.pinned.get(carrier);
  }

  /** Precedes a write or a connection. */
  announce(site: Site | undefined): void {
    if (site !== undefined) this.machine.note(site);
  }

  crashed(name: string, stack: string): void {
    if (this.machine.tracesLines && !this.hasEnded)
      this.machine.note(['crashed', name, this.framesIn(stack)]);
  }

  /** The program's own listener has kept the process alive. */
  uncaught(error: unknown): void {
    if (this.hasEnded) return;
    const { name, stack } = orElse(() => nameAndStackOf(error), { name: undefined, stack: undefined });
    const frames = typeof stack === 'string' ? this.framesIn(stack).slice(0, framesMax) : [];
    // The stack starts with the message. Reading `message` itself could run the program's getter.
    const message = typeof stack === 'string' ? (/^[^\n:]*: (.{0,400})/.exec(stack)?.[1] ?? '') : '';
    this.machine.note(['uncaught', typeof name === 'string' ? name : typeof error, frames, '', message]);
  }

  /** Reports the statements that ran. */
  end(): void {
    this.hasEnded = true;
    this.stopHook?.();
    for (const [path, ids] of this.code.statements) {
      this.machine.note(['statements', path, ids.map((id) => this.code.lineOf(id))]);
      this.machine.note(['ran', path, ids.map((id) => this.marks[id]).join('')]);
    }
  }

  private framesIn(stack: string): readonly Frame[] {
    return [...stack.matchAll(framePattern)]
      .map(([, line, column]) => this.code.frameAt(Number(line), Number(column)))
      .filter((frame) => frame !== undefined);
  }

  private define(name: string, value: unknown): void {
    Reflect.defineProperty(this.global, name, { value, configurable: true, writable: true });
  }

  private ran(id: number): true {
    const { frame, scope } = this.code.probes[id]!;
    this.marks[id] = 1;
    // Nothing tells a guest that its step ends, so each statement is reported at once.
    if (!this.noted.has(id) && !this.hasEnded)
      this.machine.note(['turn', 0, [frame], this.callerOf(scope.line)]);
    this.noted.add(id);
    if (this.hasResponded) this.trail.clear();
    this.hasResponded = false;
    this.trail.delete(scope.line);
    if (scope.line !== 0) this.trail.set(scope.line, frame);
    if (--this.watchedLeft === 0) {
      this.trail.clear();
      this.define(hooks.ran, this.marks);
    }
    return true;
  }

  /** The function that called or awaits this one. The stack of a promise's hook is that of another function. */
  private callerOf(functionLine: number): readonly Frame[] {
    const [own, ...callers] = this.stack();
    if (own?.functionLine !== functionLine) return [];
    // The top level has no name, and neither has a function without statements.
    return callers
      .map(({ frame }) => frame)
      .filter(([, , name]) => name !== '')
      .slice(0, 1);
  }

  /** The `return` of an async function may take effect many steps after it began. */
  private returned(id: number): unknown {
    const result: unknown = Reflect.get(this.global, hooks.result);
    if (this.watchedLeft === 0) return result;
    this.ran(id);
    if (types.isPromise(result)) this.returns.set(result, id);
    return result;
  }

  /** Unlike `then`, a hook does not make a rejection handled. */
  private settled(promise: object): void {
    const id = this.returns.get(promise);
    if (id !== undefined && this.watchedLeft > 0) this.ran(id);
  }

  private caught(id: number, error: unknown): void {
    const name = this.machine.tracesLines ? orElse(() => failedCallName(error), undefined) : undefined;
    if (name === undefined || this.hasEnded) return;
    const { frame: handler } = this.code.probes[id]!;
    const callers = this.stack()
      .map(({ frame }) => frame)
      .filter(([path, line]) => path !== handler[0] || line !== handler[1]);
    this.machine.note(['caught', name, [handler, ...callers]]);
  }

  /** A proxy has the `length` by which Express recognises a handler of errors. */
  private watchedHandler(id: number, handler: unknown): unknown {
    if (!this.machine.tracesLines || typeof handler !== 'function') return handler;
    return new Proxy(handler, {
      apply: (target, self, args: unknown[]): unknown => {
        this.caught(id, args[0]);
        return Reflect.apply(target, self, args);
      },
    });
  }

  /** Includes the functions that await this one. */
  private stack(): readonly { readonly frame: Frame; readonly functionLine: number }[] {
    return callSites().flatMap((site) => {
      if (site.getFileName() !== bundleName) return [];
      const functionLine = this.code.bundleLine(site.getEnclosingLineNumber() ?? 0);
      const frame = this.code.frameAt(site.getLineNumber() ?? 0, site.getColumnNumber() ?? 0, functionLine);
      return frame === undefined ? [] : [{ frame, functionLine }];
    });
  }
}

/** Anything can be thrown, and a getter may throw in turn. */
function nameAndStackOf(error: unknown): { readonly name?: unknown; readonly stack?: unknown } {
  const { name, stack } = error as Error;
  return { name, stack };
}

function callSites(): readonly NodeJS.CallSite[] {
  const saved = {
    stackTraceLimit: Error.stackTraceLimit,
    prepareStackTrace: Reflect.get(Error, 'prepareStackTrace'),
  };
  Error.stackTraceLimit = stackDepth;
  Error.prepareStackTrace = (_, sites) => sites;
  try {
    const sites: unknown = new Error().stack;
    return Array.isArray(sites) ? (sites as NodeJS.CallSite[]) : [];
  } finally {
    Object.assign(Error, saved);
  }
}

/** Undefined for other errors. Those of gRPC and Maelstrom have a numeric code. */
function failedCallName(error: unknown): string | undefined {
  const { name, message, code, cause } = (error ?? {}) as Record<string, unknown>;
  const texts = [(cause as { code?: unknown } | undefined)?.code, code, message, name, error].filter(
    (one) => typeof one === 'string',
  );
  if (typeof code === 'number') return texts[0] ?? `error ${code}`;
  return texts.some((text) => failure.test(text)) ? texts[0] : undefined;
}
