/**
 * The global object of one guest. Each guest has its own, so nodes share no variables, but Node's modules return
 * objects from the simulator's realm. This file hides that difference.
 */
import { constants, createContext } from 'node:vm';

export type Global = typeof globalThis & Record<string, unknown>;

const intrinsics = [
  ...['Object', 'Function', 'Array', 'Promise', 'Map', 'Set', 'Date', 'RegExp', 'ArrayBuffer', 'Uint8Array'],
  ...['Error', 'TypeError', 'RangeError', 'SyntaxError'],
] as const;

/** Web APIs that use no clock, randomness or I/O. */
const shared = [
  ...['Buffer', 'URL', 'URLSearchParams', 'TextEncoder', 'TextDecoder', 'atob', 'btoa', 'queueMicrotask'],
  ...['AbortController', 'Event', 'EventTarget', 'CustomEvent', 'DOMException'],
  ...['Headers', 'Request', 'Response', 'FormData'],
  ...['ReadableStream', 'WritableStream', 'TransformStream', 'TextDecoderStream', 'TextEncoderStream'],
];

const host = globalThis as Global;
const isInstance = Function.prototype[Symbol.hasInstance];

type Constructor = abstract new () => object;

export class Realm {
  /** An ordinary global object, which is 1.6 times as fast as a contextified one. */
  readonly global = createContext(constants.DONT_CONTEXTIFY) as Global;
  /** Maps the simulator's prototypes to the guest's. */
  private readonly prototypes = new Map<unknown, object>();

  constructor() {
    for (const name of intrinsics) {
      const [guestClass, hostClass] = [this.global[name] as Constructor, host[name] as Constructor];
      this.prototypes.set(hostClass.prototype, guestClass.prototype as object);
      Object.defineProperty(guestClass, Symbol.hasInstance, {
        value(this: Constructor, value: unknown): boolean {
          // Subclasses inherit this method.
          return (
            isInstance.call(this, value) ||
            (this.prototype === guestClass.prototype && value instanceof hostClass)
          );
        },
      });
    }
    for (const name of shared) this.defineLazily(name, () => host[name]);
    this.global['global'] = this.global;
    this.global.structuredClone = (value) => this.adopt(structuredClone(value));
  }

  /** Most programs use few globals, and some take milliseconds to load. */
  defineLazily(name: string, create: () => unknown): void {
    const set = (value: unknown): unknown => {
      Object.defineProperty(this.global, name, { value, writable: true, configurable: true });
      return value;
    };
    Object.defineProperty(this.global, name, { get: () => set(create()), set, configurable: true });
  }

  /** Moves freshly cloned data into this realm, so that it is deeply equal to the original. */
  private adopt<Value>(value: Value): Value {
    const prototype =
      typeof value === 'object' && value !== null && this.prototypes.get(Object.getPrototypeOf(value));
    if (!prototype) return value;
    const isCollection = value instanceof Map || value instanceof Set;
    const children: unknown[] = isCollection ? [...value.entries()].flat() : Object.values(value);
    Object.setPrototypeOf(value, prototype);
    for (const child of children) this.adopt(child);
    return value;
  }
}
