/** A table that gets its own scroll bars if it is wider than the page or has many rows. */
import { toChildArray, type ComponentChildren, type JSX } from 'preact';

/** Tables with more rows scroll. */
export const rowsMax = 15;

export function Table({
  head,
  children,
}: {
  /** Column headings. The first column holds the row headings. */
  readonly head: readonly string[];
  readonly children: ComponentChildren;
}): JSX.Element {
  return (
    <div class={toChildArray(children).length > rowsMax ? 'scroll rows' : 'scroll'} tabindex={0}>
      <table class="figures">
        <thead>
          <tr>
            {head.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}
