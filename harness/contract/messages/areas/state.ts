/** What the nodes' sampled states show or lack, and stalls. */
import { entry, type Texts } from '../message.ts';

export const stateMessages = {
  'adapter-state': entry({
    en: () => "the adapter's state function",
    es: () => 'la función state del adaptador',
  }),
  'needs-no-peer': entry({
    en: () => 'it needs no other node',
    es: () => 'no necesita a ningún otro nodo',
  }),
  'were-connected': entry({
    en: () => 'they were connected to each other',
    es: () => 'estaban conectados entre sí',
  }),
  stall: entry<Texts<'group' | 'seconds' | 'although'>>({
    en: ({ group, seconds, although }) =>
      `no write succeeded at ${group} for ${seconds} s, although ${although}`,
    es: ({ group, seconds, although }) =>
      `no se aceptó ninguna escritura en ${group} durante ${seconds} s, aunque ${although}`,
  }),
  'left-behind': entry<Texts<'node' | 'seconds' | 'detail'>>({
    en: ({ node, seconds, detail }) =>
      `${node} did not catch up for ${seconds} s, although all nodes were connected and writes succeeded: ${detail}`,
    es: ({ node, seconds, detail }) =>
      `${node} no se puso al día durante ${seconds} s, aunque todos los nodos estaban conectados y se aceptaban escrituras: ${detail}`,
  }),
  'commit-behind': entry<Texts<'commit' | 'otherNode' | 'target'>>({
    en: ({ commit, otherNode, target }) =>
      `its commit index stayed at ${commit}, and ${otherNode} had reached ${target}`,
    es: ({ commit, otherNode, target }) =>
      `su índice de commit se quedó en ${commit}, y ${otherNode} había llegado a ${target}`,
  }),
  'copy-behind': entry<Texts<'key' | 'value' | 'otherNode' | 'otherValue'>>({
    en: ({ key, value, otherNode, otherValue }) =>
      `it still has ${key} = ${value}, and ${otherNode} has ${otherValue}`,
    es: ({ key, value, otherNode, otherValue }) =>
      `todavía tiene ${key} = ${value}, y ${otherNode} tiene ${otherValue}`,
  }),
  'copy-not-served': entry<Texts<'key' | 'others'>>({
    en: ({ key, others }) => `it no longer serves a read of ${key}, and ${others} do`,
    es: ({ key, others }) => `ya no atiende una lectura de ${key}, y ${others} sí`,
  }),
  'may-be-left-behind': entry<Texts<'finding'>>({
    en: ({ finding }) => `${finding}. It may only be slow: \`ordeal sim\` waits long enough to tell`,
    es: ({ finding }) =>
      `${finding}. Puede que solo sea lento: \`ordeal sim\` espera lo suficiente para saberlo`,
  }),
  'missed-at-end': entry<Texts<'detail' | 'absent'>>({
    en: ({ detail, absent }) =>
      `${detail}, which was written after the final reads, while ${absent} was briefly cut off`,
    es: ({ detail, absent }) =>
      `${detail}, que se escribió tras las lecturas finales, mientras ${absent} estuvo aislado un momento`,
  }),
  'catch-up-unseen': entry({
    en: () =>
      "could not check that every node catches up: that needs a commit index in the followers' state, or their reads of registers",
    es: () =>
      'no se pudo comprobar que todos los nodos se ponen al día: hace falta un índice de commit en el estado de los seguidores, o que sirvan lecturas de registros',
  }),
  'catch-up-after-change': entry({
    en: () => 'could not check that every node catches up after a change of members',
    es: () => 'no se pudo comprobar que todos los nodos se ponen al día tras un cambio de miembros',
  }),
  'outside-group': entry({
    en: () => 'outside the group',
    es: () => 'fuera del grupo',
  }),
  'last-known-state': entry<Texts<'state'> & { ms: number }>({
    en: ({ state, ms }) => `last known state, at ${ms} ms: ${state}`,
    es: ({ state, ms }) => `último estado conocido, a los ${ms} ms: ${state}`,
  }),
  'last-write': entry<Texts<'error'>>({
    en: ({ error }) => `last write: ${error}`,
    es: ({ error }) => `última escritura: ${error}`,
  }),
  'no-more-messages': entry({
    en: () => 'no more messages arrived',
    es: () => 'no llegaron más mensajes',
  }),
  'repeating-messages': entry({
    en: () => 'messages that kept repeating:',
    es: () => 'mensajes que se repetían:',
  }),
  'never-changed': entry({
    en: () => 'never changed',
    es: () => 'nunca cambió',
  }),
  'never-led': entry({
    en: () => 'never showed a leader',
    es: () => 'nunca mostró un líder',
  }),
  'commit-stuck': entry({
    en: () => 'kept its commit index while writes were acknowledged',
    es: () => 'mantuvo su índice de commit mientras se confirmaban escrituras',
  }),
  'a-role': entry({
    en: () => 'leader, candidate or follower',
    es: () => 'leader, candidate o follower',
  }),
  'a-vote': entry({
    en: () => "a node's id or null",
    es: () => 'el id de un nodo o null',
  }),
  'commands-by-index': entry({
    en: () => 'an object with a string for each index',
    es: () => 'un objeto con una cadena para cada índice',
  }),
  'a-list-of-votes': entry({
    en: () => 'a list of objects with "term" and "candidate"',
    es: () => 'una lista de objetos con "term" y "candidate"',
  }),
  'a-leadership': entry({
    en: () => 'an object with the integers "term", "votes" and "nodes"',
    es: () => 'un objeto con los enteros "term", "votes" y "nodes"',
  }),
  'a-restoration': entry({
    en: () => 'an object with the integers "index" and "after"',
    es: () => 'un objeto con los enteros "index" y "after"',
  }),
  'a-log': entry({
    en: () => 'a list of terms, or of objects with a "term"',
    es: () => 'una lista de términos, o de objetos con "term"',
  }),
  'state-lacks-field': entry<Texts<'name'>>({
    en: ({ name }) => `it has no field "${name}"`,
    es: ({ name }) => `no tiene el campo "${name}"`,
  }),
  'state-field-type': entry<Texts<'name' | 'expected'>>({
    en: ({ name, expected }) => `"${name}" is not ${expected}`,
    es: ({ name, expected }) => `"${name}" no es ${expected}`,
  }),
  'no-request-completed': entry({
    en: () => 'no request completed',
    es: () => 'no se completó ninguna solicitud',
  }),
  'so-no-invariant': entry({
    en: () => ', so no Raft invariant was checked',
    es: () => ', así que no se comprobó ningún invariante de Raft',
  }),
  'no-state': entry<Texts<'name' | 'loss' | 'problem'>>({
    en: ({ name, loss, problem }) => `${name} returned no state${loss}: ${problem}`,
    es: ({ name, loss, problem }) => `${name} no devolvió ningún estado${loss}: ${problem}`,
  }),
  'state-partly-unusable': entry<Texts<'name' | 'problem'>>({
    en: ({ name, problem }) => `the state from ${name} is unusable in part: ${problem}`,
    es: ({ name, problem }) => `parte del estado de ${name} es inutilizable: ${problem}`,
  }),
  'invariants-unchecked': entry<Texts<'why'>>({
    en: ({ why }) => `no Raft invariant was checked, because ${why}`,
    es: ({ why }) => `no se comprobó ningún invariante de Raft, porque ${why}`,
  }),
  'no-raft-fields': entry<Texts<'name'>>({
    en: ({ name }) => `${name} returns neither "role" with "term", nor "commit" with "log"`,
    es: ({ name }) => `${name} no devuelve ni "role" con "term", ni "commit" con "log"`,
  }),
  'state-from': entry<Texts<'name' | 'why'>>({
    en: ({ name, why }) => `the state from ${name} ${why}`,
    es: ({ name, why }) => `el estado de ${name} ${why}`,
  }),
  'state-timed-out': entry({
    en: () => 'it timed out',
    es: () => 'se agotó el tiempo de espera',
  }),
  'state-status': entry<Texts<'status'>>({
    en: ({ status }) => `a response had status ${status}`,
    es: ({ status }) => `una respuesta tuvo el estado ${status}`,
  }),
  'state-not-object': entry({
    en: () => 'a response was not a JSON object',
    es: () => 'una respuesta no era un objeto JSON',
  }),
  'invariants-ended-by-erasure': entry({
    en: () =>
      "Raft's invariants were not checked after a node's data was erased, because even a correct Raft can then break them",
    es: () =>
      'los invariantes de Raft no se comprobaron desde que se borraron los datos de un nodo, porque entonces hasta un Raft correcto puede violarlos',
  }),
  'model-invariants-ended': entry({
    en: () =>
      "the model's invariants were not checked after a node's data was erased, because they assume that stored data lasts",
    es: () =>
      'los invariantes del modelo no se comprobaron desde que se borraron los datos de un nodo, porque suponen que los datos guardados perduran',
  }),
  'invariants-ended-not-durable': entry({
    en: () =>
      `Raft's invariants were not checked after a node first ended, because with "durable": false it loses its data. To check them throughout, also run without faults that end a node`,
    es: () =>
      'los invariantes de Raft no se comprobaron desde que un nodo terminó por primera vez, porque con "durable": false pierde sus datos. Para comprobarlos hasta el final, ejecuta también sin fallos que terminen un nodo',
  }),
  'unless-compacted': entry<Texts<'finding' | 'name'>>({
    en: ({ finding, name }) =>
      `${finding}. That is a violation, unless a snapshot has removed the first entries of a "log" from ${name}. To settle it, give the index of the first entry as "logFrom"`,
    es: ({ finding, name }) =>
      `${finding}. Es una violación, salvo que una instantánea haya quitado las primeras entradas de un "log" de ${name}. Para decidirlo, indica el índice de la primera entrada en "logFrom"`,
  }),
  'log-compacted': entry<Texts<'name'>>({
    en: ({ name }) =>
      `the invariants on logs were not checked, because a "log" from ${name} ended before its commit index or lost its first entries. Either that node has lost committed entries, which is a bug, or it has taken a snapshot and must give the index of its first entry as "logFrom"`,
    es: ({ name }) =>
      `no se comprobaron los invariantes de los logs, porque un "log" de ${name} terminaba antes de su índice de commit o perdió sus primeras entradas. O bien ese nodo perdió entradas confirmadas, lo cual es un error, o bien tomó una instantánea y debe indicar el índice de su primera entrada en "logFrom"`,
  }),
  // Only in stored runs.
  'some-logs-compacted': entry<Texts<'name'>>({
    en: ({ name }) =>
      `the invariants on logs were checked only at some nodes, because a "log" from ${name} ended before its commit index or lost its first entries. Either that node has lost committed entries, which is a bug, or it has taken a snapshot and must give the index of its first entry as "logFrom"`,
    es: ({ name }) =>
      `los invariantes de los logs solo se comprobaron en algunos nodos, porque un "log" de ${name} terminaba antes de su índice de commit o perdió sus primeras entradas. O bien ese nodo perdió entradas confirmadas, lo cual es un error, o bien tomó una instantánea y debe indicar el índice de su primera entrada en "logFrom"`,
  }),
  'broken-if-atomic': entry<Texts<'name'>>({
    en: ({ name }) =>
      `some states from ${name} would break an invariant, but fields from different moments or a log that lags can explain them. If the route reads all fields at one moment, add "atomic": true beside "path" in "state" to have them judged`,
    es: ({ name }) =>
      `algunos estados de ${name} violarían un invariante, pero pueden deberse a campos de momentos distintos o a un log retrasado. Si la ruta lee todos los campos en un mismo momento, añade "atomic": true junto a "path" en "state" para que se juzguen`,
  }),
  'record-incomplete': entry({
    en: () =>
      "the invariants were checked on every change only until a node's record was full. Several shorter runs check more",
    es: () =>
      'los invariantes se comprobaron en cada cambio solo hasta que se llenó el registro de un nodo. Varias ejecuciones más cortas comprueban más',
  }),
  'commit-decreased': entry<Texts<'name'>>({
    en: ({ name }) =>
      `a commit index from ${name} decreased without a restart. That is harmless unless an entry is then applied twice`,
    es: ({ name }) =>
      `un índice de commit de ${name} disminuyó sin un reinicio. Es inofensivo, salvo que después una entrada se aplique dos veces`,
  }),
  'own-numbering': entry<Texts<'name' | 'commitOffset' | 'logOffset'>>({
    en: ({ name, commitOffset, logOffset }) =>
      `${name} numbers entries in its own way. Explanations give the first entry the index 1, adding ${commitOffset} to "commit" and ${logOffset} to "logFrom"`,
    es: ({ name, commitOffset, logOffset }) =>
      `${name} numera las entradas a su manera. Las explicaciones dan el índice 1 a la primera entrada, sumando ${commitOffset} a "commit" y ${logOffset} a "logFrom"`,
  }),
};
