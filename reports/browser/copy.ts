/** Shows the button after each command, which copies it. */
import { allOf } from './dom.ts';

export function startCopyButtons(): void {
  if ('clipboard' in navigator) for (const button of allOf('.repro button')) startCopyButton(button);
}

function startCopyButton(button: HTMLElement): void {
  const command = button.previousElementSibling!;
  const label = button.textContent;
  button.hidden = false;
  button.onpointerleave = () => (button.textContent = label);
  button.onclick = () =>
    navigator.clipboard.writeText(command.textContent).then(
      () => (button.textContent = button.dataset['done']!),
      () => getSelection()?.selectAllChildren(command),
    );
}
