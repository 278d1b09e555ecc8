/** A labelled value, as in the list at the top of the page. */
import type { JSX } from 'preact';
import { visible } from '../data/text.ts';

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
