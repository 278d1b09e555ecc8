/** Shows the button after each command, which copies it. */
import { allOf, html } from './dom.ts';

export function startCopyButtons(): void {
  // A browser breaks lines after any hyphen, which would part a flag from its dashes.
  for (const command of allOf('.repro code'))
    command.replaceChildren(
      ...command.textContent.split(/( )/).map((word) => (word.includes('-') ? html('bdi', {}, word) : word)),
    );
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
