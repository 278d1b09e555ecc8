/** Tables of figures. A long one is shortened, with a checkbox to show the rest; none scrolls vertically. */
import { toChildArray, type ComponentChildren, type JSX } from 'preact';
import { useWords } from '../page/language.ts';
import { pageWords } from './words/page.ts';

/** The default benchmark fits. */
const rowsMax = 20;

/** A row with a badge (recommended, broken or failing) always shows. So does every row on paper, or without `:has`. */
export const tableStyle = `.summarized{display:block;width:16rem;max-width:45vw;font-weight:400;white-space:normal}
.all-rows{display:inline-block;margin-top:.5rem;color:var(--link);cursor:pointer}
.scroll:has(+.all-rows :checked) .summarized{display:none}
@media screen{.scroll:has(+.all-rows :not(:checked)) :is(tr.repeated,.long tbody tr:nth-child(n+${rowsMax + 1})):not(:has(.chip)){display:none}}
@media print{.all-rows,.summarized{display:none}}`;

export function Table({
  head,
  hasRepeats,
  children,
}: {
  /** Column headings. The first column holds the row headings. */
  readonly head: readonly string[];
  readonly hasRepeats?: boolean;
  readonly children: ComponentChildren;
}): JSX.Element {
  return (
    <Shortened rows={toChildArray(children).length} hasRepeats={hasRepeats ?? false}>
      <table class="figures">
        <thead>
          <tr>
            {head.map((name) =>
              name === '' ? (
                <td key={name} />
              ) : (
                <th key={name} scope="col">
                  {name}
                </th>
              ),
            )}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </Shortened>
  );
}

/** Wraps a table of this many rows. */
export function Shortened({
  rows,
  hasRepeats = false,
  children,
}: {
  readonly rows: number;
  /** Omit the rows of class `repeated` instead of the last ones. Text of class `summarized` stands in for them. */
  readonly hasRepeats?: boolean;
  readonly children: ComponentChildren;
}): JSX.Element {
  const words = useWords(pageWords);
  const isLong = !hasRepeats && rows > rowsMax;
  return (
    <div>
      <div class={isLong ? 'scroll long' : 'scroll'} tabindex={0}>
        {children}
      </div>
      {(isLong || hasRepeats) && (
        <label class="all-rows">
          <input type="checkbox" /> {words.showAllRows(rows)}
        </label>
      )}
    </div>
  );
}
