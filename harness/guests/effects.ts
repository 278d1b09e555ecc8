/** How a guest in another process talks to the simulator: it gets events, and replies with effects. */

/** An event or an effect. Bytes are Latin-1 text. */
export type Message = readonly [kind: string, ...details: unknown[]];

/** The longest text of an effect that ends up in results. */
export const explanationMax = 64 * 1024;

/** What to do for each kind of effect. The result is the answer, if the guest asks for one. */
export type EffectHandlers = Readonly<Record<string, (...details: never[]) => unknown>>;
