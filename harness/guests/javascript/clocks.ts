/** Virtual clocks and timers: `Date`, `Temporal.Now`, `performance`, `process.hrtime`, `node:timers` and `AbortSignal.timeout`. */
import { promisify } from 'node:util';
import type { Machine } from '../machine.ts';
import { allowType, isUint32, requireType } from './arguments.ts';
import type { Global } from './realm.ts';
import { guard, guardAs } from './unsupported.ts';

type Callback = (...args: unknown[]) => void;

/** The duration of an event loop turn. It is not zero, so that a loop of immediates lets time pass. */
const immediateUs = 20;
const immediately = Symbol('immediately');
/**
 * After this many reads at one instant, the program is busy-waiting on the clock, and each further read advances it.
 */
const spinningReads = 10_000;
const spinUs = 10;
/**
 * A real read takes about this long, so two reads never return the same time. Programs rely on that for unique ids.
 */
const readNs = 40;

export class Clocks {
  private readonly machine: Machine;
  /** Real timers fire a little late. Without that, the intervals of all nodes would stay in step. */
  private readonly lateUs: number;
  /** Timers that the program has converted to numbers. */
  private readonly numbered: Timer[] = [];
  private readonly startedUs: number;
  private lastNs = 0;
  private readAtUs = -1;
  private reads = 0;
  private spunUs = 0;

  constructor(machine: Machine) {
    this.machine = machine;
    this.startedUs = machine.monotonicUs();
    this.lateUs = machine.prng.fork('timers').int(1, 500);
  }

  uptimeMs(): number {
    return this.readNs() / 1e6 - this.startedUs / 1000;
  }

  private readNs(): number {
    const nowUs = this.machine.monotonicUs();
    this.reads = nowUs === this.readAtUs ? this.reads + 1 : 0;
    this.readAtUs = nowUs;
    if (this.reads > spinningReads) this.spunUs += spinUs;
    return (this.lastNs = Math.max(this.lastNs + readNs, (nowUs + this.spunUs) * 1000));
  }

  readonly now = (): number => {
    this.readNs();
    return Math.floor(this.machine.wallMs() + this.spunUs / 1000);
  };

  readonly hrtime = Object.assign(
    (since?: [number, number]): number[] => {
      // Node's own function checks the argument.
      if (since !== undefined) process.hrtime(since);
      const ns = this.readNs() - (since ? since[0] * 1e9 + since[1] : 0);
      return [Math.floor(ns / 1e9), ((ns % 1e9) + 1e9) % 1e9];
    },
    { bigint: (): bigint => BigInt(this.readNs()) },
  );

  readonly clear = (timer: unknown): void =>
    void (timer instanceof Timer ? timer : this.numbered[isId(timer) ? Number(timer) - 1 : -1])?.close();

  readonly promises = {
    setTimeout: (ms?: number, value?: unknown, options?: Abortable): Promise<unknown> =>
      this.sleep(ms, value, options),
    setImmediate: (value?: unknown, options?: Abortable): Promise<unknown> =>
      this.sleep(immediately, value, options),
    setInterval: (ms?: number, value?: unknown, options?: Abortable): AsyncGenerator =>
      this.every(ms, value, options),
    scheduler: {
      wait: (ms: number, options?: Abortable): Promise<unknown> => this.sleep(ms, undefined, options),
      yield: (): Promise<unknown> => this.sleep(immediately),
    },
  };

  readonly timers = {
    setTimeout: Object.assign(
      (run: Callback, ms?: number, ...args: unknown[]) => this.start(run, args, this.usOf(ms)),
      {
        [promisify.custom]: this.promises.setTimeout,
      },
    ),
    setImmediate: Object.assign((run: Callback, ...args: unknown[]) => this.start(run, args, immediateUs), {
      [promisify.custom]: this.promises.setImmediate,
    }),
    setInterval: (run: Callback, ms?: number, ...args: unknown[]): Timer =>
      this.start(run, args, this.usOf(ms), true),
    clearTimeout: this.clear,
    clearInterval: this.clear,
    clearImmediate: this.clear,
  };

  install(global: Global): void {
    const { now, timers } = this;
    const date: DateConstructor = new Proxy(Object.assign(global.Date, { now }), {
      construct: (target, args, subclass) =>
        Reflect.construct(target, args.length > 0 ? args : [now()], subclass) as Date,
      apply: () => String(new date()),
    });
    date.prototype.constructor = date;
    const timeout = (ms: number): AbortSignal => {
      // Node's own function throws for these.
      if (typeof ms !== 'number' || !isUint32(ms)) return AbortSignal.timeout(ms);
      const controller = new AbortController();
      const message = 'The operation was aborted due to timeout';
      timers.setTimeout(() => controller.abort(new DOMException(message, 'TimeoutError')), ms);
      return controller.signal;
    };
    Object.assign(global, timers, {
      Date: date,
      AbortSignal: new Proxy(AbortSignal, {
        get: (target, name): unknown => (name === 'timeout' ? timeout : Reflect.get(target, name)),
      }),
      performance: guardAs(
        this.machine,
        'performance',
        // undici records its requests, but nothing can read the entries.
        {
          now: () => this.uptimeMs(),
          timeOrigin: this.machine.wallMs(),
          markResourceTiming: () => undefined,
          onresourcetimingbufferfull: null,
        },
        performance,
      ),
    });
    this.installTemporal(global);
    formatNowAs(global.Intl.DateTimeFormat.prototype, now);
  }

  private installTemporal(global: Global): void {
    const temporal = global['Temporal'] as Temporal | undefined;
    // Node can be built without it.
    if (temporal === undefined) return;
    const { Now, Instant } = temporal;
    const instant = (): Instant => {
      const offsetUs = Math.round(this.machine.wallMs() * 1000 - this.machine.monotonicUs());
      return new Instant(BigInt(offsetUs) * 1000n + BigInt(this.readNs()));
    };
    const zoned = (zone: unknown = Now.timeZoneId()): Zoned => instant().toZonedDateTimeISO(zone);
    Object.assign(Now, {
      instant,
      zonedDateTimeISO: zoned,
      plainDateTimeISO: (zone: unknown) => zoned(zone).toPlainDateTime(),
      plainDateISO: (zone: unknown) => zoned(zone).toPlainDate(),
      plainTimeISO: (zone: unknown) => zoned(zone).toPlainTime(),
    });
  }

  private start(run: Callback, args: unknown[], delayUs: number, repeats = false): Timer {
    requireType('callback', run, 'function');
    return new Timer({
      machine: this.machine,
      numbered: this.numbered,
      run,
      args,
      delayUs,
      repeats,
    }).refresh();
  }

  /** Node treats a delay that is out of range as 1 ms. */
  private usOf(ms: unknown): number {
    // Unlike `Number`, this throws for a BigInt.
    const given = (ms as number) * 1;
    return (given >= 1 && given < 2 ** 31 ? Math.floor(given) : 1) * 1000 + this.lateUs;
  }

  private sleep(ms: unknown, value?: unknown, options: Abortable = {}): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (ms !== immediately) allowType('delay', ms, 'number');
      requireType('options', options, 'object');
      const { signal, ref } = options;
      allowType('options.signal', signal, 'AbortSignal');
      allowType('options.ref', ref, 'boolean');
      const abort = (): void => reject(abortError(signal));
      if (signal?.aborted) return abort();
      signal?.addEventListener('abort', abort);
      this.machine.schedule(ms === immediately ? immediateUs : this.usOf(ms), () => {
        signal?.removeEventListener('abort', abort);
        resolve(value);
      });
    });
  }

  private async *every(ms: unknown, value: unknown, options?: Abortable): AsyncGenerator {
    for (;;) yield await this.sleep(ms, value, options);
  }
}

interface Abortable {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

type Zoned = Readonly<Record<`toPlain${'DateTime' | 'Date' | 'Time'}`, () => unknown>>;

interface Instant {
  toZonedDateTimeISO(zone: unknown): Zoned;
}

interface Temporal {
  readonly Now: { timeZoneId(): string };
  readonly Instant: new (epochNs: bigint) => Instant;
}

/** Without an argument, these two methods format the present. */
function formatNowAs(prototype: Intl.DateTimeFormat, now: () => number): void {
  const { format, formatToParts } = Object.getOwnPropertyDescriptors(prototype);
  Object.defineProperty(prototype, 'format', {
    get(this: Intl.DateTimeFormat) {
      const bound = format.get!.call(this);
      return (date = now()) => bound(date);
    },
  });
  prototype.formatToParts = function (date = now()) {
    return formatToParts.value!.call(this, date);
  };
}

const isId = (value: unknown): boolean => typeof value === 'number' || typeof value === 'string';

export function abortError(signal: AbortSignal | undefined): Error {
  const error = new Error('The operation was aborted', { cause: signal?.reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}

interface TimerSetup {
  readonly machine: Machine;
  readonly numbered: Timer[];
  readonly run: Callback;
  readonly args: unknown[];
  readonly delayUs: number;
  readonly repeats: boolean;
}

class Timer {
  readonly #setup: TimerSetup;
  /** The scheduler cannot cancel, so an event for an earlier round does nothing. */
  #round = 0;
  #isClosed = false;
  #hasRef = true;
  #number: number | undefined;

  static {
    const real = setTimeout(() => undefined).close();
    guard(this.prototype, real, (name, timer) => timer.#setup.machine.unsupported(`Timeout.${name}`));
  }

  constructor(setup: TimerSetup) {
    this.#setup = setup;
  }

  refresh(): this {
    const { machine, run, args, delayUs, repeats } = this.#setup;
    const round = ++this.#round;
    machine.schedule(delayUs, () => {
      if (round !== this.#round || this.#isClosed) return;
      if (repeats) this.refresh();
      run.apply(this, args);
    });
    return this;
  }

  close(): this {
    this.#isClosed = true;
    return this;
  }

  /** A simulated process never exits for lack of work, so references do not matter. */
  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.toPrimitive](): number {
    return (this.#number ??= this.#setup.numbered.push(this));
  }
}
