/** The words of `list`. */
import { languages } from '../../reports/story/languages.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import type { ByLanguage, Language } from '../contract/language.ts';
import { namedNetworks, networkForms } from '../latency/networks.ts';
import { meaningsEs, type Registry } from './listEs.ts';

const english = {
  language: 'en' as Language,
  byDefault: 'default',
  claims: 'claims',
  nothing: 'claims nothing',
  survives: 'survives',
  nodes: 'nodes',
  options: 'options',
  bugs: 'planted bugs',
  simulated: 'also in virtual time',
  models: 'models',
  workloads: 'workloads',
  judged: 'what each workload checks, for each model with its default options',
  faults: 'faults',
  unlessUnclaimed:
    'except any that the system does not claim to survive; in situations, a model also gets disk, slow, flaky',
  tests: 'directed tests (--test)',
  looksFor: 'looks for a program that',
  needs: 'needs',
  details: (topics: string): string => `npm run list -- NAME  # the details of a name, or of: ${topics}`,
  specs: 'sequential specs (check --spec)',
  guarantees: 'guarantees (--guarantee)',
  systems: 'real databases (--system; harness/docs/databases.md)',
  maelstrom: 'Maelstrom programs (--maelstrom)',
  networks: 'networks (--latency)',
  programs: 'your own programs',
  submission: 'a folder with a submission.json (harness/docs/your-program.md; examples in test/submissions)',
  networkForms,
  /** `own` is how the entry describes itself. */
  meaning: (_registry: Registry, _name: string, own: string): string => own,
  guarantee: (_level: Guarantee, own: string): string => own,
};

export type ListWords = typeof english;

export const listWords: ByLanguage<ListWords> = {
  en: english,
  es: {
    language: 'es',
    byDefault: 'por defecto',
    claims: 'promete',
    nothing: 'no promete nada',
    survives: 'tolera',
    nodes: 'nodos',
    options: 'opciones',
    bugs: 'errores que se pueden plantar',
    simulated: 'también en tiempo virtual',
    models: 'modelos',
    workloads: 'cargas de trabajo',
    judged: 'qué comprueba cada carga de trabajo, en cada modelo con sus opciones por defecto',
    faults: 'fallos',
    unlessUnclaimed:
      'salvo los que el sistema no promete tolerar; en las situaciones, un modelo también recibe disk, slow, flaky',
    tests: 'pruebas dirigidas (--test)',
    looksFor: 'busca un programa que',
    needs: 'necesita',
    details: (topics) => `npm run list -- NOMBRE  # los detalles de un nombre, o de: ${topics}`,
    specs: 'especificaciones secuenciales (check --spec)',
    guarantees: 'garantías (--guarantee)',
    systems: 'bases de datos reales (--system; harness/docs/databases.md)',
    maelstrom: 'programas de Maelstrom (--maelstrom)',
    networks: 'redes (--latency)',
    programs: 'tus propios programas',
    submission:
      'una carpeta con un submission.json (harness/docs/your-program.md; hay ejemplos en test/submissions)',
    networkForms: `un retardo constante (5ms, 0.5ms), una distribución con su media (uniform:5ms, exponential:5ms), ${namedNetworks.join(', ')}, una lista de regiones (wan:virginia,ireland,tokyo), o un archivo JSON o CSV con tiempos de ida y vuelta entre regiones o con percentiles`,
    meaning: (registry, name, own) => meaningsEs[registry][name] ?? own,
    guarantee: (level) => languages.es.guarantees[level],
  },
};
