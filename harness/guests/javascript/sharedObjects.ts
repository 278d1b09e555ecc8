/**
 * Node's classes and modules are shared by all guests of this process, and programs change them. What a guest changes
 * while it starts is in place only while that guest runs. A later change lasts until no guest is left.
 */
import buffer from 'node:buffer';
import { EventEmitter } from 'node:events';
import { getDefaultHighWaterMark, Readable, setDefaultHighWaterMark, Writable } from 'node:stream';
import { inspect } from 'node:util';

type Properties = Map<PropertyKey, PropertyDescriptor>;

/** Puts one property or setting into its changed or its original state. */
type Change = (isApplied: boolean) => void;

interface Setting {
  readonly get: () => unknown;
  readonly set: (value: never) => unknown;
}

const accessor = (holder: object, name: string): Setting => ({
  get: (): unknown => Reflect.get(holder, name),
  set: (value) => Reflect.set(holder, name, value),
});

/** State that Node keeps in variables, with its original values. */
const settings = [
  accessor(EventEmitter, 'defaultMaxListeners'),
  accessor(EventEmitter, 'captureRejections'),
  accessor(buffer, 'INSPECT_MAX_BYTES'),
  ...[false, true].map((objectMode): Setting => ({
    get: () => getDefaultHighWaterMark(objectMode),
    set: (value) => setDefaultHighWaterMark(objectMode, value),
  })),
].map((setting) => ({ ...setting, original: setting.get() }));

const originals = new Map<object, Properties>();
/** The language's own objects, which each guest has for itself. */
const unwatched = new Set<unknown>([Object, Object.prototype, Function, Function.prototype]);
let guests = 0;
let running: SharedObjects | null = null;

/** Records the state of an object that guests can reach, of its classes, and of their ancestors. */
export function share<Value>(value: Value, depth = 1): Value {
  const object = value as object;
  if (Object(value) !== value || unwatched.has(value) || (depth === 0 && originals.has(object))) return value;
  const properties = originals.get(object) ?? propertiesOf(object);
  originals.set(object, properties);
  share(Object.getPrototypeOf(object), 0);
  share(properties.get('prototype')?.value, 0);
  if (depth === 0) return value;
  for (const [key, { value: member }] of properties)
    if (typeof key === 'string' && isHolder(key)) share(member, depth - 1);
  return value;
}

/** Whether a member of this name is a class or a namespace. Programs do not add properties to plain functions. */
export function isHolder(name: string): boolean {
  return /^[A-Z]|^(promises|inspect|types|strict|posix|win32)$/.test(name);
}

export function isShared(value: unknown): boolean {
  return originals.has(value as object);
}

/** A change for all guests, which is never undone. */
export function redefineShared(object: object, key: string, descriptor: PropertyDescriptor): void {
  Reflect.defineProperty(object, key, descriptor);
  originals.get(object)?.set(key, Object.getOwnPropertyDescriptor(object, key)!);
}

// A guest reaches these without importing them, through `process` and `console`.
for (const value of [Readable, Writable, inspect.defaultOptions]) share(value, 0);

/** One guest's view of the shared objects. */
export class SharedObjects {
  /** Null until the guest's first step is over. */
  private changes: readonly Change[] | null = null;
  /** The later changes of other guests, which are set aside during the first step so that they are not taken for its own. */
  private setAside: readonly Change[] = [];
  private isReleased = false;

  constructor() {
    guests++;
  }

  /** Call before each step of the guest. */
  enter(): void {
    if (running === this) return;
    running?.leave();
    setRunning(this);
    if (this.changes === null) this.setAside = findChanges();
    for (const change of this.setAside) change(false);
    for (const change of this.changes ?? []) change(true);
  }

  release(): void {
    if (this.isReleased) return;
    this.isReleased = true;
    if (running === this) this.leave();
    if (--guests === 0) for (const change of findChanges()) change(false);
  }

  private leave(): void {
    this.changes ??= findChanges();
    for (const change of this.changes) change(false);
    for (const change of this.setAside) change(true);
    this.setAside = [];
    setRunning(null);
  }
}

function setRunning(guest: SharedObjects | null): void {
  running = guest;
}

function propertiesOf(object: object): Properties {
  return new Map(
    Reflect.ownKeys(object).map((key) => [key, Object.getOwnPropertyDescriptor(object, key) ?? {}]),
  );
}

function findChanges(): Change[] {
  const changes: Change[] = [];
  for (const [object, original] of originals) {
    const record = (key: PropertyKey, now: PropertyDescriptor | undefined): unknown =>
      changes.push((isApplied) => {
        const descriptor = isApplied ? now : original.get(key);
        if (descriptor === undefined) Reflect.deleteProperty(object, key);
        else Reflect.defineProperty(object, key, descriptor);
      });
    for (const key of Reflect.ownKeys(object))
      if (!original.has(key)) record(key, Object.getOwnPropertyDescriptor(object, key));
    for (const [key, before] of original) {
      const now = Object.getOwnPropertyDescriptor(object, key);
      if (now === undefined || !Object.is(now.value, before.value) || now.get !== before.get)
        record(key, now);
    }
  }
  for (const { get, set, original } of settings) {
    const now = get();
    if (now !== original) changes.push((isApplied) => void set((isApplied ? now : original) as never));
  }
  return changes;
}
