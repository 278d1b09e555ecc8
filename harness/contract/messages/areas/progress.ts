/** What the checks of progress could not decide, or did not demand (harness/run/progress). */
import { entry, type Texts } from '../message.ts';

/** A check gave up in one run, or found something short of a violation. A campaign shows each of these once, for the first of its seeds. */
export const gaveUpMessages = {
  'catch-up-unproven': entry<Texts<'node' | 'seconds' | 'detail'>>({
    en: ({ node, seconds, detail }) =>
      `gave up waiting for ${node} to catch up after ${seconds} s: ${detail}. At least half of the nodes are behind, which may only be how they show their state, so this is no verdict. Check that followers advance their commit index, or run more seeds`,
    es: ({ node, seconds, detail }) =>
      `se dejó de esperar a que ${node} se pusiera al día tras ${seconds} s: ${detail}. Al menos la mitad de los nodos va atrasada, lo que puede deberse solo a cómo muestran su estado, así que no hay veredicto. Comprueba que los seguidores avanzan su índice de commit, o ejecuta más semillas`,
  }),
  'catch-up-without-writes': entry<Texts<'node' | 'seconds' | 'detail'>>({
    en: ({ node, seconds, detail }) =>
      `gave up waiting for ${node} to catch up after ${seconds} s: ${detail}. A node may catch up only along with writes, and too few succeeded, so this is no verdict. Check why the healed cluster does not accept them`,
    es: ({ node, seconds, detail }) =>
      `se dejó de esperar a que ${node} se pusiera al día tras ${seconds} s: ${detail}. Un nodo puede ponerse al día solo con nuevas escrituras, y se aceptaron muy pocas, así que no hay veredicto. Comprueba por qué el clúster ya reparado no las acepta`,
  }),
  'catch-up-unfinished': entry<Texts<'node' | 'seconds'>>({
    en: ({ node, seconds }) =>
      `gave up waiting for ${node} to catch up after ${seconds} s. It was behind, but not stuck for long enough for a verdict. Check how many entries it gets with each message`,
    es: ({ node, seconds }) =>
      `se dejó de esperar a que ${node} se pusiera al día tras ${seconds} s. Iba atrasado, pero no estuvo detenido lo bastante para un veredicto. Comprueba cuántas entradas recibe con cada mensaje`,
  }),
  'catch-up-reads-unfinished': entry<Texts<'seconds'>>({
    en: ({ seconds }) =>
      `could not check that every node catches up: reading their copies took more than ${seconds} s. Show a commit index in the nodes' state instead`,
    es: ({ seconds }) =>
      `no se pudo comprobar que todos los nodos se ponen al día: leer sus copias llevó más de ${seconds} s. Muestra en su lugar un índice de commit en el estado de los nodos`,
  }),
  'catch-up-reads-failed': entry<Texts<'key' | 'seconds'>>({
    en: ({ key, seconds }) =>
      `could not check that every node catches up: fewer than two served a read of ${key} within ${seconds} s, although they had served earlier ones. Check their output`,
    es: ({ key, seconds }) =>
      `no se pudo comprobar que todos los nodos se ponen al día: menos de dos atendieron una lectura de ${key} en ${seconds} s, aunque habían atendido otras. Revisa su salida`,
  }),
  'catch-up-no-reads': entry<Texts<'node'>>({
    en: ({ node }) =>
      `could not check that ${node} catches up: unlike other nodes, it has never served a read. Check its output`,
    es: ({ node }) =>
      `no se pudo comprobar que ${node} se pone al día: a diferencia de otros nodos, nunca atendió una lectura. Revisa su salida`,
  }),
  'catch-up-no-commit': entry<Texts<'node'>>({
    en: ({ node }) =>
      `could not check that ${node} catches up: unlike other nodes, it showed no commit index at the end. Check its state`,
    es: ({ node }) =>
      `no se pudo comprobar que ${node} se pone al día: a diferencia de otros nodos, al final no mostró un índice de commit. Revisa su estado`,
  }),
  'catch-up-no-missed-write': entry<Texts<'node' | 'seconds'>>({
    en: ({ node, seconds }) =>
      `could not check that ${node} gets a write that it missed: while it was cut off, none was acknowledged within ${seconds} s. That is as it should be only if a write needs every node`,
    es: ({ node, seconds }) =>
      `no se pudo comprobar que ${node} recibe una escritura que se perdió: mientras estuvo aislado, no se confirmó ninguna en ${seconds} s. Eso solo es correcto si una escritura necesita a todos los nodos`,
  }),
  'catch-up-after-corruption': entry({
    en: () => 'did not check that every node catches up, since one whose data was corrupted may stay away',
    es: () =>
      'no se comprobó que todos los nodos se ponen al día, porque uno con datos corruptos puede quedarse fuera',
  }),
  'catch-up-after-problem': entry({
    en: () =>
      'could not check that every node catches up: starting or ending a fault failed, so a node may be down or cut off. Repeat the run',
    es: () =>
      'no se pudo comprobar que todos los nodos se ponen al día: no se pudo iniciar o terminar un fallo, así que un nodo puede estar caído o aislado. Repite la ejecución',
  }),
  'probe-never-accepted': entry({
    en: () =>
      "progress was not checked, so a stall could go unnoticed: the system did not accept a first write. Check that it starts in time, and accepts a key that starts with 'probe'",
    es: () =>
      "no se comprobó el progreso, así que un estancamiento podría pasar inadvertido: el sistema no aceptó una primera escritura. Comprueba que arranca a tiempo y que acepta una clave que empieza por 'probe'",
  }),
  'followers-never-commit': entry<Texts<'node' | 'commit' | 'otherNode' | 'target'>>({
    en: ({ node, commit, otherNode, target }) =>
      `followers never commit, as far as their state shows: no follower's commit index was seen to rise, and ${node} is at ${commit} while ${otherNode} has reached ${target}. Check that a follower adopts the commit index that its leader sends`,
    es: ({ node, commit, otherNode, target }) =>
      `según su estado, los seguidores nunca confirman entradas: no se vio subir el índice de commit de ninguno, y ${node} está en ${commit} mientras que ${otherNode} ha llegado a ${target}. Comprueba que un seguidor adopta el índice de commit que envía su líder`,
  }),
  'commit-never-rose': entry({
    en: () =>
      "could not check that followers commit: no follower's commit index was seen to rise, and too few further writes succeeded. Check why the healed cluster does not accept them",
    es: () =>
      'no se pudo comprobar que los seguidores confirman entradas: no se vio subir el índice de commit de ninguno, y se aceptaron muy pocas escrituras más. Comprueba por qué el clúster ya recuperado no las acepta',
  }),
  'leader-unsteady': entry<Texts<'elections' | 'seconds'>>({
    en: ({ elections, seconds }) =>
      `leaders keep changing without any fault: the healed cluster elected ${elections} in a row within ${seconds} s. Check that each heartbeat resets the election timer, that a leader does not time out itself, and that the timeout spans several heartbeats`,
    es: ({ elections, seconds }) =>
      `los líderes cambian una y otra vez sin ningún fallo: el clúster ya recuperado eligió ${elections} seguidos en ${seconds} s. Comprueba que cada latido reinicia el temporizador de elección, que al líder no le vence el suyo y que el tiempo de espera abarca varios latidos`,
  }),
  'backlog-without-snapshot': entry<Texts<'writes'>>({
    en: ({ writes }) =>
      `gave up waiting for a snapshot after ${writes} writes, so the absent nodes did not need one. If the program takes snapshots, test it with a shorter interval`,
    es: ({ writes }) =>
      `se dejó de esperar una instantánea tras ${writes} escrituras, así que los nodos ausentes no la necesitaron. Si el programa toma instantáneas, pruébalo con un intervalo más corto`,
  }),
};

export const progressMessages = {
  ...gaveUpMessages,
  'gave-up-in-seed': entry<Texts<'seed' | 'what'>>({
    en: ({ seed, what }) => `seed ${seed}: ${what}`,
    es: ({ seed, what }) => `semilla ${seed}: ${what}`,
  }),
  'gave-up-in-seeds': entry<Texts<'count' | 'seed' | 'what'>>({
    en: ({ count, seed, what }) => `${count} seeds, first seed ${seed}: ${what}`,
    es: ({ count, seed, what }) => `${count} semillas, la primera ${seed}: ${what}`,
  }),
  'progress-not-demanded': entry<Texts<'why'>>({
    en: ({ why }) => `progress was not checked, so a stall could go unnoticed: ${why}`,
    es: ({ why }) => `no se comprobó el progreso, así que un estancamiento podría pasar inadvertido: ${why}`,
  }),
  'progress-undeclared': entry({
    en: () => 'the system does not declare which nodes must serve',
    es: () => 'el sistema no declara qué nodos deben dar servicio',
  }),
  'progress-needs-protocol': entry({
    en: () => "the system does not declare which nodes must serve. If it runs Raft, add protocol: 'raft'",
    es: () => "el sistema no declara qué nodos deben dar servicio. Si usa Raft, añade protocol: 'raft'",
  }),
  'progress-options': entry({
    en: () => 'under these options, a write may fail although its nodes are connected',
    es: () => 'con estas opciones, una escritura puede fallar aunque sus nodos estén conectados',
  }),
  'progress-other-roles': entry({
    en: () => 'a write may also need the nodes of other roles. Test the Raft nodes alone',
    es: () =>
      'una escritura puede necesitar también a los nodos de otros roles. Prueba solos los nodos de Raft',
  }),
  'progress-writes-at-first': entry({
    en: () =>
      'clients write only to the first node, and could not follow a new leader. Let them write to any',
    es: () =>
      'los clientes solo escriben en el primer nodo, y no podrían seguir a un nuevo líder. Deja que escriban en cualquiera',
  }),
  'progress-too-few': entry({
    en: () => 'a write needs more nodes than the cluster has. Add nodes',
    es: () => 'una escritura necesita más nodos de los que tiene el clúster. Añade nodos',
  }),
  'progress-no-probe': entry({
    en: () =>
      'the workload has no write that Ordeal can repeat on a key of its own. Also run one that has, such as register',
    es: () =>
      'la carga no tiene una escritura que Ordeal pueda repetir en una clave propia. Ejecuta también una que la tenga, como register',
  }),
  'progress-unclaimed-faults': entry<Texts<'faults'>>({
    en: ({ faults }) => `the system does not claim to survive ${faults}. Also run it without those faults`,
    es: ({ faults }) => `el sistema no declara que sobreviva a ${faults}. Ejecútalo también sin ese fallo`,
  }),
};
