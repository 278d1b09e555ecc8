/** Keyboard shortcuts. They leave alone every key that the focused control uses. */
import type { Player } from './player.ts';

export function handleKey(player: Player, event: KeyboardEvent): void {
  const { key, target, ctrlKey, metaKey, altKey, defaultPrevented } = event;
  if (ctrlKey || metaKey || altKey || defaultPrevented) return;
  if (target instanceof Element && target.closest(key === ' ' ? 'input,select,button' : 'input,select'))
    return;
  const action = actionOf(player, key.toLowerCase());
  if (action === undefined) return;
  event.preventDefault();
  action();
}

function actionOf(player: Player, pressed: string): (() => void) | undefined {
  const { node, key, playground, lesson } = player;
  const chosen = playground.run.roster.all.find((id) => id === `n${pressed}`);
  if (chosen !== undefined) return () => player.set({ node: chosen, message: null });
  return {
    ' ': () => player.togglePlay(),
    arrowright: () => player.step(),
    arrowleft: () => player.rewind(),
    // A lesson has no buttons for these either, since a request would end it.
    ...(lesson === null && {
      r: () => player.act({ kind: 'read', node, key }),
      w: () => player.act({ kind: 'write', node, key }),
    }),
    escape: () => player.set({ message: null, notice: null }),
  }[pressed];
}
