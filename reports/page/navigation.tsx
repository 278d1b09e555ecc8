/** The sticky navigation bar: the verdict and links to the panels. */
import type { JSX } from 'preact';
import { validityClass, VerdictIcon } from '../panels/validity.tsx';
import type { Validity } from '../../harness/contract/verdict.ts';

export function Navigation({
  valid,
  headline,
  hasViolations,
  isChecked,
}: {
  readonly valid: Validity;
  readonly headline: string;
  readonly hasViolations: boolean;
  readonly isChecked: boolean;
}): JSX.Element {
  const ofRun = [
    ['overview', 'Timeline'],
    ['checks', 'Checks'],
    ['faults', 'Faults'],
  ] as const;
  const places = [
    ...(hasViolations ? [['violations', 'Violations'] as const] : []),
    ...(isChecked ? ofRun : []),
    ['environment', 'Environment'] as const,
    ...(isChecked ? [['guide', 'Glossary'] as const] : []),
  ];
  return (
    <nav aria-label="Panels">
      <a class={`nav-verdict ${validityClass(valid)}`} href="#verdict">
        <VerdictIcon valid={valid} size={18} /> {headline}
      </a>
      {places.map(([id, name]) => (
        <a key={id} href={`#${id}`}>
          {name}
        </a>
      ))}
    </nav>
  );
}
