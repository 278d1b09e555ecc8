/** Labelled values: one in the list at the top of the page, or a table of them. */
import type { JSX } from 'preact';
import { fieldName } from '../data/fieldNames.ts';
import { visible } from '../data/text.ts';
import { useLanguage } from '../page/language.ts';

export interface FactProps {
  readonly name: string;
  readonly value: string;
  readonly more?: string;
}

export function Fact({ name, value, more = '' }: FactProps): JSX.Element {
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        {visible(value, 400)}
        {more !== '' && <small> {visible(more)}</small>}
      </dd>
    </div>
  );
}

/** A table of facts, in the order given. */
export function Facts({
  name,
  facts,
}: {
  readonly name: string;
  readonly facts: readonly (readonly [name: string, value: string])[];
}): JSX.Element {
  const language = useLanguage();
  return (
    <table>
      <caption>{name}</caption>
      <tbody>
        {facts.map(([label, value]) => (
          <tr key={label}>
            <th scope="row">{fieldName(visible(label, 60), language)}</th>
            <td>{visible(value, 400)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
