/**
 * A class as one guest sees it. Its prototype is shared by all guests, because a class for each guest would make every
 * call in Node's own code megamorphic. Only the constructor knows the guest.
 */
import { close } from './closedList.ts';
import { share } from './sharedObjects.ts';

export type GuestClass<Instance, Args extends unknown[]> = new (...args: Args) => Instance;

type Shared<Instance> = abstract new (...args: never[]) => Instance;

const blanks = new WeakMap<object, new () => unknown>();

/**
 * `initialize` replaces the constructor of `shared`, which never runs. Like Node's classes, the result also works without
 * `new`, and with `util.inherits`.
 */
export function guestClass<Instance extends object, Args extends unknown[]>(
  shared: Shared<Instance>,
  initialize: (self: Instance, ...args: Args) => void,
): GuestClass<Instance, Args> {
  const Blank = blanks.get(shared) ?? blankOf(shared);
  blanks.set(shared, Blank);
  function Own(this: unknown, ...args: Args): Instance {
    const isDerived = new.target !== Own && this instanceof shared;
    const self = (isDerived ? this : new Blank()) as Instance;
    initialize(self, ...args);
    return self;
  }
  Own.prototype = shared.prototype as object;
  Object.defineProperty(Own, 'name', { value: shared.name });
  return Object.setPrototypeOf(Own, Object.getPrototypeOf(shared) as object) as GuestClass<Instance, Args>;
}

function blankOf(shared: Shared<unknown>): new () => unknown {
  close(Object.getPrototypeOf(shared), '');
  share(shared, 0);
  function Blank(): void {}
  Blank.prototype = shared.prototype as object;
  return Blank as unknown as new () => unknown;
}

/** Runs the constructor of one of Node's classes, which are plain functions, on an existing object. */
export function construct(base: Shared<unknown>, self: object, ...args: unknown[]): void {
  Reflect.apply(base, self, args);
}

/** The key of a field that Node keeps under an unexported symbol. */
export function symbolOf(holder: object, description: string): symbol | undefined {
  return Object.getOwnPropertySymbols(holder).find((symbol) => symbol.description === description);
}
