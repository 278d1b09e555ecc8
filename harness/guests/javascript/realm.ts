/**
 * The global object of one guest. Each guest has its own, so nodes share no variables, but Node's modules return
 * objects from the simulator's realm. This file hides that difference.
 */
import { constants, createContext } from 'node:vm';
import { close, closeRealm } from './closedList.ts';
import { isShared, share } from './sharedObjects.ts';

export type Global = typeof globalThis & Record<string, unknown>;

const intrinsics = [
  ...['Object', 'Function', 'Array', 'Promise', 'Map', 'Set', 'Date', 'RegExp', 'ArrayBuffer', 'Uint8Array'],
  ...['Error', 'TypeError', 'RangeError', 'SyntaxError'],
] as const;

/** Web APIs that use no clock, randomness or I/O. */
const shared = [
  ...['Buffer', 'URL', 'URLSearchParams', 'TextEncoder', 'TextDecoder', 'atob', 'btoa', 'queueMicrotask'],
  ...['AbortController', 'Event', 'EventTarget', 'CustomEvent', 'DOMException'],
  ...['Headers', 'FormData'],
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
    closeRealm(this.global);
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
    for (const name of shared) this.defineLazily(name, () => share(close(host[name], name)));
    for (const name of ['Request', 'Response'] as const) this.defineLazily(name, () => this.bodyClass(name));
    this.hideSharing();
    this.global['global'] = this.global;
    this.global.structuredClone = (...args) => this.adopt(structuredClone(...args));
  }

  /** Most programs use few globals, and some take milliseconds to load. */
  defineLazily(name: string, create: () => unknown): void {
    defineLazily(this.global, name, create, false);
  }

  private hideSharing(): void {
    const { Object: object, Reflect: reflect } = this.global;
    for (const holder of [object, reflect]) {
      const { getPrototypeOf, defineProperty } = holder as ObjectConstructor;
      Object.assign(holder, {
        // Programs recognise a plain object by its prototype.
        getPrototypeOf: (value: unknown): unknown => {
          const prototype: unknown = getPrototypeOf(value);
          return this.prototypes.get(prototype) ?? prototype;
        },
        // Each node makes the same change, and it has to be undone.
        defineProperty: (target: object, key: PropertyKey, descriptor: PropertyDescriptor): unknown =>
          defineProperty(target, key, loosened(target, key, descriptor)),
      });
    }
    const { defineProperties } = object;
    object.defineProperties = (target, all) => {
      if (!isShared(target)) return defineProperties(target, all);
      for (const key of Reflect.ownKeys(all)) object.defineProperty(target, key, all[key] ?? {});
      return target;
    };
  }

  /** `Request` or `Response`, whose `json` gives objects of this realm. */
  private bodyClass(name: 'Request' | 'Response'): unknown {
    const Base = share(close(host[name], name)) as typeof Response;
    const parse = (text: string): unknown => this.global.JSON.parse(text);
    const own = (made: Response): Response => Object.setPrototypeOf(made, Own.prototype) as Response;
    class Own extends Base {
      static override [Symbol.hasInstance](value: unknown): boolean {
        // The result of the simulated `fetch` is of another class.
        const isTagged = Object.prototype.toString.call(value) === `[object ${name}]`;
        return isInstance.call(this, value) || (this === Own && isTagged);
      }
    }
    Object.assign(Own.prototype, {
      json(this: Response): Promise<unknown> {
        return this.text().then(parse);
      },
      clone(this: Response): Response {
        return own(Base.prototype.clone.call(this));
      },
    });
    if (name === 'Response') Own.json = (...args) => own(Base.json(...args));
    return Object.defineProperty(Own, 'name', { value: name });
  }

  /** Moves fresh data into this realm, so that it is deeply equal to data that the program made. */
  adopt<Value>(value: Value): Value {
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

function loosened(target: object, key: PropertyKey, descriptor: PropertyDescriptor): PropertyDescriptor {
  const isFixed = !isShared(target) || Object.getOwnPropertyDescriptor(target, key)?.configurable === false;
  return isFixed ? descriptor : { ...descriptor, configurable: true };
}

export function defineLazily(holder: object, name: string, create: () => unknown, enumerable = true): void {
  const set = (value: unknown): unknown => {
    Reflect.defineProperty(holder, name, { value, writable: true, configurable: true, enumerable });
    return value;
  };
  Object.defineProperty(holder, name, { get: () => set(create()), set, configurable: true, enumerable });
}
