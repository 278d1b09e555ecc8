/** A section that is folded under its heading. browser/folds.ts unfolds it for links and for printing. */
import type { ComponentChildren, JSX } from 'preact';

interface PanelProps {
  readonly id: string;
  readonly title: string;
  /** A few words on what is inside. */
  readonly gist?: string | undefined;
  readonly isOpen?: boolean;
  readonly children: ComponentChildren;
}

export function Panel({ id, title, gist, isOpen = false, children }: PanelProps): JSX.Element {
  return (
    <section id={id} class="panel">
      <details open={isOpen}>
        <summary>
          <h2>{title}</h2> {gist !== undefined && <span class="note">{gist}</span>}
        </summary>
        {children}
      </details>
    </section>
  );
}
