/** The mistake that each directed test looks for. Each completes "a program that…". */
import { entry } from '../message.ts';

export const mistakeMessages = {
  'mistake-write-and-read': entry({
    en: () => 'does not start, or does not respond to a write and a read',
    es: () => 'no arranca, o no responde a una escritura y una lectura',
  }),
  'mistake-forgets-after-kill': entry({
    en: () => 'keeps its data in memory only, or acknowledges a write before it has stored it',
    es: () => 'guarda sus datos solo en memoria, o confirma una escritura antes de guardarla',
  }),
  'mistake-written-after-restart': entry({
    en: () => 'treats a write made after a restart as older than earlier writes',
    es: () => 'trata una escritura posterior a un reinicio como más antigua que las anteriores',
  }),
  'mistake-older-after-restart': entry({
    en: () => 'returns an older value after a restart',
    es: () => 'devuelve un valor más antiguo tras un reinicio',
  }),
  'mistake-one-node-away': entry({
    en: () => 'needs all nodes, or one particular node, although a majority is enough',
    es: () => 'necesita todos los nodos, o uno en particular, aunque basta una mayoría',
  }),
  'mistake-one-node-silent': entry({
    en: () => 'waits forever for an unresponsive node',
    es: () => 'espera indefinidamente a un nodo que no responde',
  }),
  'mistake-leader-away': entry({
    en: () => 'never replaces a leader that is cut off',
    es: () => 'nunca reemplaza a un líder aislado',
  }),
  'mistake-one-node-cut-off': entry({
    en: () => 'never replaces a leader that is cut off',
    es: () => 'nunca reemplaza a un líder aislado',
  }),
  'mistake-one-node-down': entry({
    en: () => 'stops serving when one node is killed',
    es: () => 'deja de atender cuando cae un nodo',
  }),
  'mistake-follower-down': entry({
    en: () => 'stops serving when a follower is killed',
    es: () => 'deja de atender cuando cae un seguidor',
  }),
  'mistake-leader-down': entry({
    en: () => 'never replaces a leader that is killed',
    es: () => 'nunca reemplaza a un líder caído',
  }),
  'mistake-missed-twice': entry({
    en: () => 'does not repair a replica each time that it reconnects',
    es: () => 'no repara una réplica cada vez que se reconecta',
  }),
  'mistake-additions-missed-twice': entry({
    en: () => 'does not repair a counter each time that its node reconnects',
    es: () => 'no repara un contador cada vez que su nodo se reconecta',
  }),
  'mistake-count-and-read': entry({
    en: () => 'does not start, or does not respond to an increment and a read',
    es: () => 'no arranca, o no responde a un incremento y una lectura',
  }),
  'mistake-sum-overwritten': entry({
    en: () => 'overwrites its total when merging, or counts increments twice',
    es: () => 'sobrescribe su total al fusionar, o cuenta incrementos dos veces',
  }),
  'mistake-additions-at-once': entry({
    en: () => 'loses concurrent increments',
    es: () => 'pierde incrementos concurrentes',
  }),
  'mistake-counted-twice': entry({
    en: () => 'counts an increment again when it is retransmitted',
    es: () => 'vuelve a contar un incremento cuando se retransmite',
  }),
  'mistake-missed-additions': entry({
    en: () => 'never retransmits a lost increment',
    es: () => 'nunca retransmite un incremento perdido',
  }),
  'mistake-counter-forgotten': entry({
    en: () => 'keeps its counter in memory only',
    es: () => 'guarda su contador solo en memoria',
  }),
  'mistake-subtraction-undone': entry({
    en: () => 'merges totals by maximum, which loses decrements',
    es: () => 'fusiona los totales tomando el máximo, y pierde los decrementos',
  }),
  'mistake-removed-comes-back': entry({
    en: () => 'lets other replicas resurrect a removed element',
    es: () => 'deja que otras réplicas resuciten un elemento eliminado',
  }),
  'mistake-added-after-restart': entry({
    en: () => 'loses an element added after a restart',
    es: () => 'pierde un elemento añadido tras un reinicio',
  }),
  'mistake-sold-twice': entry({
    en: () => 'sells the same unit on both sides of a partition',
    es: () => 'vende la misma unidad a ambos lados de una partición',
  }),
  'mistake-term-used-again': entry({
    en: () => 'does not persist its term, so one term can have two leaders',
    es: () => 'no guarda su término en disco, de modo que un término puede tener dos líderes',
  }),
  'mistake-late-entries': entry({
    en: () => 'accepts entries from a deposed leader',
    es: () => 'acepta entradas de un líder reemplazado',
  }),
  'mistake-confirmed-unsent': entry({
    en: () => 'treats an acknowledgement of earlier entries as covering the whole log',
    es: () => 'toma la confirmación de entradas anteriores por la de todo el log',
  }),
  'mistake-late-confirmations': entry({
    en: () => 'uses old heartbeat acknowledgements to confirm its leadership for a new read',
    es: () => 'confirma su liderazgo para una lectura nueva con respuestas a latidos antiguos',
  }),
  'mistake-paused-leader-reads': entry({
    en: () => 'serves stale reads from a leader that was paused',
    es: () => 'atiende lecturas obsoletas desde un líder que estuvo en pausa',
  }),
  'mistake-late-node-leads': entry({
    en: () => 'elects a node that is missing acknowledged writes',
    es: () => 'elige a un nodo al que le faltan escrituras confirmadas',
  }),
  'mistake-longer-log-leads': entry({
    en: () => 'elects the node with the longest log, even if it lacks committed entries',
    es: () => 'elige al nodo con el log más largo, aunque le falten entradas confirmadas',
  }),
  'mistake-old-leader-returns': entry({
    en: () => 'keeps uncommitted entries from a partitioned leader',
    es: () => 'conserva entradas sin confirmar de un líder aislado',
  }),
  'mistake-unconfirmed-shown': entry({
    en: () => 'exposes an uncommitted write that is lost with its leader',
    es: () => 'muestra una escritura sin confirmar que se pierde con su líder',
  }),
  'mistake-missed-then-leads': entry({
    en: () => 'lets a node that never caught up become leader',
    es: () => 'deja que sea líder un nodo que nunca se puso al día',
  }),
  'mistake-leader-lost': entry({
    en: () => 'loses acknowledged writes when the leader is killed',
    es: () => 'pierde escrituras confirmadas cuando cae el líder',
  }),
  'mistake-cas-without-comparison': entry({
    en: () => 'applies a cas although the current value does not match',
    es: () => 'aplica un cas aunque el valor actual no coincide',
  }),
  'mistake-sent-twice': entry({
    en: () => 'applies a retried request twice',
    es: () => 'aplica dos veces una solicitud reintentada',
  }),
  'mistake-sent-again-after-restart': entry({
    en: () => 'does not persist request ids, so a retry after a restart is applied twice',
    es: () =>
      'no guarda en disco los identificadores de solicitud, y aplica dos veces un reintento tras un reinicio',
  }),
  'mistake-many-updates': entry({
    en: () => 'orders versions wrongly once they are large, such as by comparing them as text',
    es: () => 'ordena mal las versiones grandes, por ejemplo al compararlas como texto',
  }),
  'mistake-many-overwrites': entry({
    en: () => 'keeps an old value on a replica once versions are large, such as by comparing them as text',
    es: () =>
      'conserva un valor antiguo en una réplica cuando las versiones son grandes, por ejemplo al compararlas como texto',
  }),
  'mistake-restart-after-many': entry({
    en: () => 'loses writes when it compacts or reloads a long log',
    es: () => 'pierde escrituras al compactar o recargar un log largo',
  }),
  'mistake-far-behind-then-leads': entry({
    en: () => 'does not bring a follower up to date that has missed many entries',
    es: () => 'no pone al día a un seguidor que se perdió muchas entradas',
  }),
  'mistake-far-behind': entry({
    en: () => 'sends a replica only the latest of the many writes that it missed',
    es: () => 'envía a una réplica solo las últimas de las muchas escrituras que se perdió',
  }),
  'mistake-many-additions': entry({
    en: () => 'loses increments once their number is large',
    es: () => 'pierde incrementos cuando son muchos',
  }),
  'mistake-restart-after-many-additions': entry({
    en: () => 'loses increments when it compacts or reloads a long log',
    es: () => 'pierde incrementos al compactar o recargar un log largo',
  }),
  'mistake-writes-at-one-node': entry({
    en: () => 'gives two overlapping writes at one node the same version or position',
    es: () => 'da la misma versión o posición a dos escrituras simultáneas en un nodo',
  }),
  'mistake-writes-at-two-nodes': entry({
    en: () => 'lets nodes disagree on the order of two overlapping writes at different nodes',
    es: () => 'deja que los nodos discrepen sobre el orden de dos escrituras simultáneas en nodos distintos',
  }),
  'mistake-cas-at-once': entry({
    en: () => 'compares and sets in two steps, so two overlapping cas operations both succeed',
    es: () => 'compara y asigna en dos pasos, de modo que dos cas simultáneos tienen éxito',
  }),
  'mistake-read-goes-back': entry({
    en: () => 'does not write back the value that it reads, so the next read may return an older one',
    es: () =>
      'no reescribe el valor que lee, de modo que la siguiente lectura puede devolver uno más antiguo',
  }),
  'mistake-late-writer': entry({
    en: () => 'gives a new write an outdated version after a node rejoins',
    es: () => 'da una versión desactualizada a una escritura nueva cuando un nodo se reincorpora',
  }),
  'mistake-replicas-differ': entry({
    en: () => 'does not return the newest version when the replicas that it reads differ',
    es: () => 'no devuelve la versión más reciente cuando las réplicas que lee difieren',
  }),
  'mistake-read-one-write-all': entry({
    en: () => 'reads from only one node, and so exposes a partially replicated write',
    es: () => 'lee de un solo nodo, y por eso muestra una escritura replicada a medias',
  }),
  'mistake-level-one': entry({
    en: () => 'waits for a majority at consistency level ONE',
    es: () => 'espera a una mayoría con el nivel de consistencia ONE',
  }),
  'mistake-level-all': entry({
    en: () => 'acknowledges a write at consistency level ALL although a node missed it',
    es: () => 'confirma una escritura con el nivel de consistencia ALL aunque un nodo no la recibió',
  }),
  'mistake-missed-write': entry({
    en: () => 'never repairs a replica that missed writes: no hinted handoff or anti-entropy',
    es: () => 'nunca repara una réplica que se perdió escrituras: no tiene hinted handoff ni anti-entropía',
  }),
  'mistake-never-repaired': entry({
    en: () => 'never repairs a replica that missed writes: no read repair, hinted handoff or anti-entropy',
    es: () =>
      'nunca repara una réplica que se perdió escrituras: no tiene read repair, hinted handoff ni anti-entropía',
  }),
  'mistake-read-does-not-repair': entry({
    en: () => 'does not update an outdated replica that a read has consulted',
    es: () => 'no actualiza una réplica desactualizada a la que consultó una lectura',
  }),
  'mistake-replica-lacks-key': entry({
    en: () => "does not count a replica that lacks the key towards a read's quorum",
    es: () => 'no cuenta para el quórum de lectura una réplica que no tiene la clave',
  }),
  'mistake-too-few-confirmations': entry({
    en: () => 'acknowledges a write that no follower has confirmed',
    es: () => 'da por buena una escritura que ningún seguidor ha confirmado',
  }),
  'mistake-lost-with-leader': entry({
    en: () => 'acknowledges a write that only the leader has, so that no follower ever shows it',
    es: () => 'confirma una escritura que solo tiene el líder, así que ningún seguidor llega a mostrarla',
  }),
  'mistake-lost-in-election': entry({
    en: () => 'loses an acknowledged write when nodes restart and elect a leader',
    es: () => 'pierde una escritura confirmada cuando los nodos se reinician y eligen un líder',
  }),
  'mistake-lost-to-rival': entry({
    en: () => 'loses an acknowledged write after two nodes have campaigned at once',
    es: () => 'pierde una escritura confirmada después de que dos nodos se postulen a la vez',
  }),
  'mistake-follower-stays-behind': entry({
    en: () => 'leaves a follower without some writes',
    es: () => 'deja a un seguidor sin algunas escrituras',
  }),
  'mistake-two-leaders-stay': entry({
    en: () => 'keeps using a replaced leader, or does not make it a follower',
    es: () => 'sigue usando un líder reemplazado, o no lo convierte en seguidor',
  }),
  'mistake-returns-behind': entry({
    en: () => 'does not bring a restarted follower up to date',
    es: () => 'no pone al día a un seguidor reiniciado',
  }),
  'mistake-never-handed-off': entry({
    en: () => 'does not deliver a missed write to a replica until a client reads it',
    es: () => 'no entrega a una réplica la escritura que se perdió hasta que un cliente la lee',
  }),
  'mistake-old-copy-wins': entry({
    en: () => 'lets an outdated replica overwrite newer values when it synchronizes',
    es: () => 'deja que una réplica desactualizada sobrescriba valores más recientes al sincronizarse',
  }),
  'mistake-hint-forgotten': entry({
    en: () => 'keeps hints in memory only',
    es: () => 'guarda los hints solo en memoria',
  }),
  'mistake-old-hint-wins': entry({
    en: () => 'lets a late hint overwrite a newer value',
    es: () => 'deja que un hint tardío sobrescriba un valor más reciente',
  }),
  'mistake-old-leader-meets-follower': entry({
    en: () => 'accepts entries from an earlier term, or keeps leading after it has seen a later one',
    es: () => 'acepta entradas de un término anterior, o sigue como líder tras ver uno posterior',
  }),
  'mistake-overtaken-entries': entry({
    en: () => 'truncates its log when a delayed message repeats entries that it already has',
    es: () => 'trunca su log cuando un mensaje retrasado repite entradas que ya tiene',
  }),
  'mistake-old-term-committed': entry({
    en: () => 'commits an entry of an earlier term by counting its replicas (Figure 8 of the Raft paper)',
    es: () =>
      'confirma una entrada de un término anterior contando sus réplicas (figura 8 del artículo de Raft)',
  }),
  'mistake-old-batch-committed': entry({
    en: () =>
      "commits a batch of earlier terms' entries before an entry of its own term has reached a majority",
    es: () =>
      'confirma un lote de entradas de términos anteriores antes de que una de su propio término llegue a una mayoría',
  }),
  'mistake-large-batch-committed': entry({
    en: () =>
      "commits earlier terms' entries by counting replicas, when a long backlog takes several batches",
    es: () =>
      'confirma entradas de términos anteriores contando réplicas, cuando hay tantas pendientes que ocupan varios lotes',
  }),
  'mistake-replaced-but-acknowledged': entry({
    en: () => 'acknowledges a write although an entry of the next leader has taken its place',
    es: () => 'confirma una escritura aunque una entrada del siguiente líder ha ocupado su lugar',
  }),
  'mistake-replaced-entries-return': entry({
    en: () => 'does not persist the truncation of its log, so discarded entries return after a restart',
    es: () =>
      'no guarda en disco el truncamiento de su log, de modo que las entradas descartadas vuelven tras un reinicio',
  }),
  'mistake-two-candidates': entry({
    en: () => 'votes for two candidates in one term',
    es: () => 'vota por dos candidatos en un mismo término',
  }),
  'mistake-vote-forgotten': entry({
    en: () => 'does not persist its vote, and votes again in the same term after a restart',
    es: () => 'no guarda su voto en disco, y vuelve a votar en el mismo término tras un reinicio',
  }),
  'mistake-two-candidates-no-leader': entry({
    en: () => 'votes for two candidates in one term while it knows no leader',
    es: () => 'vota por dos candidatos en un mismo término mientras no conoce a ningún líder',
  }),
  'mistake-late-votes': entry({
    en: () => 'counts votes from an earlier term',
    es: () => 'cuenta votos de un término anterior',
  }),
  'mistake-late-votes-no-leader': entry({
    en: () => 'counts votes from an earlier term after a new pre-vote',
    es: () => 'cuenta votos de un término anterior después de un nuevo prevoto',
  }),
  'mistake-shorter-log-campaigns': entry({
    en: () => 'votes for a candidate whose log ends in the same term as its own, but is shorter',
    es: () => 'vota por un candidato cuyo log acaba en el mismo término que el suyo, pero es más corto',
  }),
  'mistake-older-log-campaigns': entry({
    en: () => 'votes for a candidate whose log is longer than its own, but ends in an earlier term',
    es: () => 'vota por un candidato cuyo log es más largo que el suyo, pero acaba en un término anterior',
  }),
  'mistake-answers-alone': entry({
    en: () => 'waits for other nodes, although each replica should respond on its own',
    es: () => 'espera a otros nodos, aunque cada réplica debe responder por sí sola',
  }),
  'mistake-missed-while-away': entry({
    en: () => 'never retransmits writes that a replica missed',
    es: () => 'nunca retransmite las escrituras que una réplica se perdió',
  }),
  'mistake-conflict': entry({
    en: () => 'resolves concurrent writes differently on different nodes',
    es: () => 'resuelve las escrituras concurrentes de forma distinta en cada nodo',
  }),
  'mistake-conflict-of-three': entry({
    en: () => 'resolves conflicts with a rule that fails for three concurrent writes',
    es: () => 'resuelve los conflictos con una regla que falla con tres escrituras concurrentes',
  }),
  'mistake-older-wins': entry({
    en: () => 'merges a value without its version, so an overwritten value comes back',
    es: () => 'fusiona un valor sin su versión, de modo que reaparece un valor sobrescrito',
  }),
  'mistake-older-arrives': entry({
    en: () => 'keeps the last write to arrive, even if it is older',
    es: () => 'conserva la última escritura en llegar, aunque sea más antigua',
  }),
  'mistake-copy-wins': entry({
    en: () => 'treats a replicated old value as a new write',
    es: () => 'trata un valor antiguo replicado como una escritura nueva',
  }),
  'mistake-seen-elsewhere': entry({
    en: () => 'serves stale data to a client that has seen newer data on another node',
    es: () => 'da datos obsoletos a un cliente que ya vio otros más recientes en otro nodo',
  }),
  'mistake-clock-decides': entry({
    en: () => 'orders writes by wall clocks, which differ between machines',
    es: () => 'ordena las escrituras por la hora del sistema, que difiere entre máquinas',
  }),
  'mistake-deleted-comes-back': entry({
    en: () => 'keeps no tombstones, so other replicas resurrect a deleted key',
    es: () => 'no guarda marcas de borrado, de modo que otras réplicas resucitan una clave borrada',
  }),
  'mistake-effect-before-cause': entry({
    en: () => 'exposes a write before its causal dependencies',
    es: () => 'muestra una escritura antes que sus dependencias causales',
  }),
  'mistake-numbered-again': entry({
    en: () => 'resets its sequence numbers on restart, so other replicas ignore its new writes',
    es: () =>
      'reinicia sus números de secuencia al arrancar, de modo que otras réplicas ignoran sus escrituras nuevas',
  }),
  'mistake-state-replaced': entry({
    en: () => 'replaces its state with that of a peer instead of merging, which loses local writes',
    es: () => 'reemplaza su estado por el de otro nodo en vez de fusionarlos, y pierde escrituras locales',
  }),
  'mistake-lock-forgotten': entry({
    en: () => 'forgets the lock holder on restart and grants the lock again',
    es: () => 'olvida al reiniciarse quién tiene el lock, y lo concede de nuevo',
  }),
  'mistake-queue-forgotten': entry({
    en: () => 'loses queued elements on restart',
    es: () => 'pierde elementos de la cola al reiniciarse',
  }),
  'mistake-stale-read': entry({
    en: () => 'serves reads from local state without contacting other nodes',
    es: () => 'atiende lecturas con su estado local, sin consultar a otros nodos',
  }),
  'mistake-old-leader-reads': entry({
    en: () => 'lets a deposed leader keep serving reads',
    es: () => 'deja que un líder reemplazado siga atendiendo lecturas',
  }),
  'mistake-no-majority': entry({
    en: () => 'acknowledges writes on the minority side of a partition',
    es: () => 'confirma escrituras en el lado minoritario de una partición',
  }),
  'mistake-confirmed-too-early': entry({
    en: () => 'acknowledges a write before a majority of nodes has stored it',
    es: () => 'confirma una escritura antes de que la haya guardado una mayoría de los nodos',
  }),
  'mistake-minority-of-two': entry({
    en: () => 'treats two of five nodes as a majority, or counts the same node twice',
    es: () => 'toma dos de cinco nodos por una mayoría, o cuenta dos veces el mismo nodo',
  }),
  'mistake-failed-but-stored': entry({
    en: () => 'reports a write as failed although it can still take effect',
    es: () => 'da por fallida una escritura que aún puede tener efecto',
  }),
  'mistake-followers-forget': entry({
    en: () => 'lets followers acknowledge entries before persisting them',
    es: () => 'deja que los seguidores confirmen entradas antes de guardarlas en disco',
  }),
  'mistake-partition-during-write': entry({
    en: () => 'acknowledges a write that a partition kept from reaching enough nodes',
    es: () => 'confirma una escritura que una partición impidió llevar a suficientes nodos',
  }),
  'mistake-partition-during-read': entry({
    en: () => 'returns a value although its write-back has not reached a majority',
    es: () => 'devuelve un valor aunque su reescritura no ha llegado a una mayoría',
  }),
  'mistake-crash-during-write': entry({
    en: () => 'loses data or reuses a version when nodes crash in the middle of a write',
    es: () => 'pierde datos o reutiliza una versión cuando los nodos caen en mitad de una escritura',
  }),
  'mistake-half-a-transfer': entry({
    en: () => 'applies one half of a transfer whose other half fails',
    es: () => 'aplica una mitad de una transferencia cuya otra mitad falla',
  }),
};
