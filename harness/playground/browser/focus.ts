/** Keeps the keyboard's focus where the next key does what the person expects. */

/** A control that was used with a pointer gives up the focus. Otherwise Space would click it again, instead of pausing. */
export function releaseFocusAfterPointer(): void {
  let isPointing = false;
  addEventListener('pointerdown', () => (isPointing = true), { capture: true });
  addEventListener('keydown', () => (isPointing = false), { capture: true });
  const release = (selector: string) => (): void => {
    if (isPointing) document.activeElement?.closest<HTMLElement>(selector)?.blur();
  };
  addEventListener('click', release('button'));
  addEventListener('change', release('select,[type=range]'));
}

/** If the change removes the focused control, the cluster gets the focus. */
export function keepingFocus(change: () => void): void {
  const focused = document.activeElement;
  change();
  if (focused?.isConnected === false && document.activeElement === document.body)
    document.querySelector<HTMLElement>('.cluster')?.focus({ preventScroll: true });
}
