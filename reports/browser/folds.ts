/** Unfolds the parts of the page that a link leads to, and all of them for printing. */
import { allOf, findId } from './dom.ts';

/** Returns a function that folds them again. */
export function unfoldAll(): () => void {
  const folded = allOf<HTMLDetailsElement>('details:not([open])');
  for (const fold of folded) fold.open = true;
  return () => {
    for (const fold of folded) fold.open = false;
  };
}

export function reveal(part: Element | null): void {
  if (part === null) return;
  for (const fold of allOf<HTMLDetailsElement>('details'))
    if (fold.contains(part) || (fold.parentNode === part && part.matches('.panel'))) fold.open = true;
  part.scrollIntoView();
}

/** Calls `follow` with the page's address, and with each link within the page that is followed later. */
export function onLink(follow: (link: string) => void): void {
  addEventListener('hashchange', () => follow(location.hash));
  // Clicking a link to the current URL does not fire hashchange.
  addEventListener('click', ({ target }) => {
    if ((target as Element).closest('a')?.getAttribute('href') === location.hash) follow(location.hash);
  });
  follow(location.hash);
}

export function startFolds(): void {
  onLink((link) => reveal(findId(link.slice(1))));
  addEventListener('beforeprint', () => addEventListener('afterprint', unfoldAll(), { once: true }));
}
