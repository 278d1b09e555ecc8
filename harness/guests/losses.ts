/**
 * The real processes behind guests that have vanished, as if killed from outside. A worker reports them with its task's result,
 * and the pool runs the task again (engine/workerPool.ts). A program that ends such a process itself does so at the same point.
 */

/** The node and the virtual time at which it was noticed. Null if no node was running. */
export type Loss = { readonly node: string; readonly timeUs: number } | null;

const losses: Loss[] = [];

export function noteLoss(): void {
  losses.push(null);
}

/** Called when a guest fails. Does nothing unless a loss has just been noted. */
export function placeLoss(node: string, timeUs: number): void {
  if (losses.at(-1) === null) losses[losses.length - 1] = { node, timeUs };
}

/** Those since the last call. */
export function takeLosses(): readonly Loss[] {
  return losses.splice(0);
}

export function haveCommonLoss(some: readonly Loss[], others: readonly Loss[]): boolean {
  return some.some(
    (one) => one && others.some((other) => other?.node === one.node && other.timeUs === one.timeUs),
  );
}
