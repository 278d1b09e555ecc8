/** What a student is told about a broken Raft invariant: the rule, and what Figure 2 of the Raft paper requires for it. */
import type { GradedTrial } from '../../harness/contract/grading.ts';
import { inEveryLanguage, phraseOf } from '../../harness/contract/messages/index.ts';
import type { InternalFailure } from '../../harness/contract/results.ts';
import { invariantName } from '../story/invariantNames.ts';

/** The English label of the row that says what to check. */
export const checkLabel = 'Check';

type Advice = readonly [rule: string, check: string];

const english: Readonly<Record<string, Advice>> = {
  'election-safety': [
    'A term has at most one leader.',
    'A node grants one vote in a term and stores it first. A candidate needs a majority of the whole cluster, in its current term.',
  ],
  'one-vote-per-term': [
    'A node votes for at most one candidate in a term, and its term never decreases.',
    'Grant a vote only if votedFor is empty or that candidate. Store the term and the vote before responding.',
  ],
  'elected-by-majority': [
    'A node leads only in a term in which a majority voted for it.',
    'Count a vote only in the term of its request. Check the role and read the term under one lock before sending entries.',
  ],
  'monotonic-apply': [
    'A snapshot never takes the service back to an earlier index.',
    'Ignore a snapshot that is not ahead of the commit index. Deliver snapshots and entries in order, from one thread.',
  ],
  'leader-append-only': [
    'A leader never changes or removes an entry of its own log.',
    'A leader steps down before it accepts entries from another.',
  ],
  'log-matching': [
    'If two logs have an entry with the same index and term, they are equal up to that entry.',
    'A follower rejects entries unless it has the preceding one, with the same term. It deletes conflicting entries before it appends.',
  ],
  'leader-completeness': [
    'A leader has every entry that was committed in an earlier term.',
    'Vote only for a log that is at least as up to date: compare the last terms, then the lengths. Commit by counting only entries of the current term.',
  ],
  'state-machine-safety': [
    'No two nodes commit different entries at the same index.',
    'Commit only what a majority has stored. A follower commits no further than the last entry that its leader has matched.',
  ],
  'monotonic-commit': [
    'A node has every entry that it has committed.',
    'A follower commits no further than the last entry that its leader has matched, and truncates its log only at a conflict.',
  ],
  'durable-log': [
    'A node never loses a committed entry, nor a stored one by restarting.',
    'Store entries before acknowledging them, and truncate the log only at a conflict.',
  ],
};

const spanish: Readonly<Record<string, Advice>> = {
  'election-safety': [
    'Un término tiene como máximo un líder.',
    'Un nodo concede un solo voto por término y lo guarda antes. Un candidato necesita la mayoría de todo el clúster, en su término actual.',
  ],
  'one-vote-per-term': [
    'Un nodo vota como máximo por un candidato en cada término, y su término nunca disminuye.',
    'Concede el voto solo si votedFor está vacío o es ese candidato. Guarda el término y el voto antes de responder.',
  ],
  'elected-by-majority': [
    'Un nodo solo es líder en un término en el que lo votó una mayoría.',
    'Cuenta un voto solo en el término de su solicitud. Comprueba el rol y lee el término bajo un mismo cerrojo antes de enviar entradas.',
  ],
  'monotonic-apply': [
    'Una instantánea nunca devuelve el servicio a un índice anterior.',
    'Ignora una instantánea que no supere el índice de commit. Entrega las instantáneas y las entradas en orden, desde un solo hilo.',
  ],
  'leader-append-only': [
    'Un líder nunca cambia ni elimina una entrada de su propio registro.',
    'Un líder deja de serlo antes de aceptar entradas de otro.',
  ],
  'log-matching': [
    'Si dos registros tienen una entrada con el mismo índice y término, son iguales hasta esa entrada.',
    'Un seguidor rechaza las entradas si no tiene la anterior, con el mismo término. Elimina las entradas en conflicto antes de añadir.',
  ],
  'leader-completeness': [
    'Un líder tiene todas las entradas confirmadas en términos anteriores.',
    'Vota solo por un registro al menos igual de actualizado: compara los últimos términos y luego las longitudes. Confirma por recuento solo entradas del término actual.',
  ],
  'state-machine-safety': [
    'Dos nodos nunca confirman entradas distintas en el mismo índice.',
    'Confirma solo lo que una mayoría ha guardado. Un seguidor no confirma más allá de la última entrada que coincide con su líder.',
  ],
  'monotonic-commit': [
    'Un nodo tiene todas las entradas que ha confirmado.',
    'Un seguidor no confirma más allá de la última entrada que coincide con su líder, y trunca su registro solo ante un conflicto.',
  ],
  'durable-log': [
    'Un nodo nunca pierde una entrada confirmada, ni una guardada al reiniciarse.',
    'Guarda las entradas antes de confirmarlas, y trunca el registro solo ante un conflicto.',
  ],
};

/** Empty unless the failure is a broken Raft invariant. */
export function invariantAdvice(
  failure: InternalFailure | undefined,
): Partial<Pick<GradedTrial, 'why' | 'advice'>> {
  const [en, es] = [english[failure?.kind ?? ''], spanish[failure?.kind ?? '']];
  if (failure === undefined || en === undefined || es === undefined) return {};
  const { kind } = failure;
  const explanation = inEveryLanguage(phraseOf(failure, failure.explanation));
  const rows = (labels: Advice, texts: Advice): { label: string; text: string }[] => [
    { label: labels[0], text: texts[0] },
    { label: labels[1], text: texts[1] },
  ];
  return {
    why: {
      en: `The nodes' state breaks the invariant “${invariantName(kind, 'en')}”: ${explanation.en}.`,
      es: `El estado de los nodos incumple el invariante «${invariantName(kind, 'es')}» (${explanation.es}).`,
    },
    advice: { en: rows(['Rule', checkLabel], en), es: rows(['Regla', 'Revisa'], es) },
  };
}
