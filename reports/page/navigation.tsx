/** The sticky navigation bar: the verdict and links to the panels. */
import type { JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { validityClass, VerdictIcon } from '../panels/validity.tsx';
import type { Validity } from '../../harness/contract/verdict.ts';
import { useWords } from './language.ts';

const english = {
  story: 'Messages',
  violations: 'Violations',
  overview: 'Timeline',
  nodes: 'Nodes',
  history: 'History',
  checks: 'Checks',
  faults: 'Faults',
  logs: 'Logs',
  environment: 'Environment',
  guide: 'Glossary',
};

type Section = keyof typeof english;
/** Whether the page has each section, keyed by id. */
export type Sections = Readonly<Record<Section, boolean>>;

const texts: ByLanguage<Readonly<Record<Section | 'label', string>>> = {
  en: { ...english, label: 'Panels' },
  es: {
    label: 'Secciones',
    story: 'Mensajes',
    violations: 'Violaciones',
    nodes: 'Nodos',
    history: 'Historial',
    overview: 'Cronología',
    checks: 'Comprobaciones',
    faults: 'Fallos',
    logs: 'Registros',
    environment: 'Entorno',
    guide: 'Glosario',
  },
};

export function Navigation({
  valid,
  headline,
  sections,
}: {
  readonly valid: Validity;
  readonly headline: string;
  readonly sections: Sections;
}): JSX.Element {
  const words = useWords(texts);
  const ids = (Object.keys(english) as Section[]).filter((id) => sections[id]);
  return (
    <nav aria-label={words.label}>
      <a class={`nav-verdict ${validityClass(valid)}`} href="#verdict">
        <VerdictIcon valid={valid} size={18} /> <span>{headline}</span>
      </a>
      {ids.map((id) => (
        <a key={id} href={`#${id}`}>
          {words[id]}
        </a>
      ))}
    </nav>
  );
}
