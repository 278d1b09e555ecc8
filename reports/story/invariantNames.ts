/** What a headline calls each invariant on the nodes' state. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';

const names: Readonly<Record<string, ByLanguage<string>>> = {
  'election-safety': { en: 'one leader per term', es: 'un solo líder por término' },
  'one-vote-per-term': { en: 'one vote per term', es: 'un solo voto por término' },
  'leader-append-only': {
    en: 'a leader only appends to its log',
    es: 'un líder solo añade entradas a su log',
  },
  'log-matching': { en: 'logs match up to a common entry', es: 'los logs coinciden hasta una entrada común' },
  'leader-completeness': {
    en: 'a leader has every committed entry',
    es: 'un líder tiene todas las entradas confirmadas',
  },
  'state-machine-safety': {
    en: 'nodes commit the same entries',
    es: 'los nodos confirman las mismas entradas',
  },
  'monotonic-commit': { en: 'a commit is never undone', es: 'una confirmación nunca se deshace' },
  'durable-log': { en: 'the log is durable', es: 'el log es persistente' },
  'elected-by-majority': {
    en: 'a leader has a majority of votes',
    es: 'un líder tiene la mayoría de los votos',
  },
  'monotonic-apply': { en: 'a service never goes back', es: 'un servicio nunca retrocede' },

  'one-leader-per-epoch': { en: 'one leader per epoch', es: 'un solo líder por época' },
  'epochs-never-decrease': { en: 'epochs never decrease', es: 'las épocas nunca disminuyen' },
  'leader-appends-only': {
    en: 'a leader only appends to its log',
    es: 'un líder solo añade entradas a su log',
  },
  'safe-entries-survive': {
    en: 'a leader has every safe entry',
    es: 'un líder tiene todas las entradas seguras',
  },
  'safe-entries-agree': {
    en: 'nodes agree on safe entries',
    es: 'los nodos coinciden en las entradas seguras',
  },
  'safe-entries-stay': { en: 'safe entries are permanent', es: 'las entradas seguras son permanentes' },
  'latest-leader': { en: 'a proxy follows the latest leader', es: 'un proxy sigue al líder más reciente' },

  'replica-forward': { en: 'a replica never goes back', es: 'una réplica nunca retrocede' },
  'unique-timestamps': { en: 'timestamps are unique', es: 'las marcas de tiempo son únicas' },
  'promise-kept': { en: 'a quorum has what was acknowledged', es: 'un quórum tiene lo que se confirmó' },
  'hints-durable': {
    en: 'hinted writes are durable',
    es: 'las escrituras pendientes de entrega son persistentes',
  },

  'vector-forward': { en: 'a version vector never goes back', es: 'un vector de versiones nunca retrocede' },
  'causally-closed': {
    en: 'a write appears after its dependencies',
    es: 'una escritura aparece después de sus dependencias',
  },
  'writes-know-their-past': {
    en: 'a write records its causal past',
    es: 'una escritura registra su pasado causal',
  },
  'numbered-once': { en: 'each write has its own number', es: 'cada escritura tiene su propio número' },
  'versions-forward': { en: 'versions never go back', es: 'las versiones nunca retroceden' },
  'same-vector-same-state': {
    en: 'equal vectors mean equal states',
    es: 'a vectores iguales, estados iguales',
  },

  'nothing-forgotten': { en: 'a replica forgets no write', es: 'una réplica no olvida ninguna escritura' },
  'counters-grow': { en: "a clock's counters only grow", es: 'los contadores de un reloj solo crecen' },
  'clock-covers-context': {
    en: "a write's clock covers its context",
    es: 'el reloj de una escritura cubre su contexto',
  },
  'one-value-per-version': { en: 'one value per version', es: 'un solo valor por versión' },

  'states-inflate': { en: "a replica's state only grows", es: 'el estado de una réplica solo crece' },
  'merges-invent-nothing': { en: 'a merge invents nothing', es: 'una fusión no inventa nada' },
  'stamps-are-unique': {
    en: 'each update has its own stamp',
    es: 'cada actualización tiene su propia marca',
  },
  'never-below-zero': { en: 'the counter never goes below zero', es: 'el contador nunca baja de cero' },
  'kept-is-there': { en: 'a peer has what it acknowledged', es: 'un nodo tiene lo que confirmó' },
};

/** One without an entry keeps its id. */
export function invariantName(kind: string, language: Language): string {
  return Object.hasOwn(names, kind) ? names[kind]![language] : kind;
}
