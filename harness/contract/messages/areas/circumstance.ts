/** Why a directed test expects an outcome. Each completes "although…", and histories record its English. */
import { entry } from '../message.ts';

export const circumstanceMessages = {
  'all-up': entry({
    en: () => 'all nodes were up',
    es: () => 'todos los nodos estaban activos',
  }),
  'all-up-again': entry({
    en: () => 'all nodes were up again',
    es: () => 'todos los nodos volvían a estar activos',
  }),
  reconnected: entry({
    en: () => 'it had been reconnected for long enough to get the write that it missed',
    es: () => 'llevaba reconectado el tiempo suficiente para recibir la escritura que se perdió',
  }),
  'long-acknowledged': entry({
    en: () => 'a write to that key had been acknowledged long before',
    es: () => 'una escritura de esa clave se había confirmado mucho antes',
  }),
  'deadline-passed': entry<{ seconds: number }>({
    en: ({ seconds }) => `the nodes had been connected for over ${seconds} s without a new write`,
    es: ({ seconds }) => `los nodos llevaban más de ${seconds} s conectados y sin escrituras nuevas`,
  }),
  'must-respond': entry({
    en: () => 'it had to respond in time',
    es: () => 'debía responder a tiempo',
  }),
  'last-written': entry({
    en: () => 'the latest write of that key had another value',
    es: () => 'la última escritura de esa clave tenía otro valor',
  }),
  'never-written-key': entry({
    en: () => 'that key had never been written',
    es: () => 'esa clave nunca se había escrito',
  }),
  'other-sum': entry({
    en: () => 'the increments so far have another sum',
    es: () => 'los incrementos hechos hasta entonces suman otra cantidad',
  }),
  'writes-unaware': entry({
    en: () => 'neither write could know of the other',
    es: () => 'ninguna de las dos escrituras podía conocer la otra',
  }),
  'write-aware': entry({
    en: () => 'its client had seen that write',
    es: () => 'su cliente había visto esa escritura',
  }),
  'too-few-nodes': entry({
    en: () => 'it reached fewer nodes than its level needs',
    es: () => 'llegaba a menos nodos de los que exige su nivel',
  }),
  'enough-nodes': entry({
    en: () => 'it reached as many nodes as its level needs',
    es: () => 'llegaba a tantos nodos como exige su nivel',
  }),
  'reads-own-copy': entry({
    en: () => 'a running node could have served it from its own copy',
    es: () => 'un nodo en marcha podía atenderla con su propia copia',
  }),
  'no-follower': entry({
    en: () => 'no follower could have logged it',
    es: () => 'ningún seguidor podía haberla registrado',
  }),
  'no-follower-500': entry({
    en: () => 'a write with too few confirmations must get a 500',
    es: () => 'una escritura sin suficientes confirmaciones debe recibir un 500',
  }),
  'only-follower': entry({
    en: () => 'the write had been acknowledged, and no other follower could have confirmed it',
    es: () => 'la escritura se había confirmado, y ningún otro seguidor podía haberla recibido',
  }),
  'is-follower': entry({
    en: () => 'a follower must refuse a write with a 403',
    es: () => 'un seguidor debe rechazar una escritura con un 403',
  }),
  'is-leader': entry({
    en: () => 'the leader must refuse it with a 403',
    es: () => 'el líder debe rechazarlo con un 403',
  }),
  'had-logged': entry({
    en: () => 'it had the write before it was killed',
    es: () => 'tenía la escritura antes de caerse',
  }),
  'no-majority-left': entry({
    en: () => 'no node could reach a majority',
    es: () => 'ningún nodo podía alcanzar a una mayoría',
  }),
  'only-by-proxy': entry({
    en: () => 'the nodes were cut off from each other, so only the proxy can have kept or copied that value',
    es: () => 'los nodos estaban aislados entre sí, así que solo el proxy pudo guardar o copiar ese valor',
  }),
  'first-leader-frozen': entry({
    en: () => 'node 1 must be the first leader, and had just been frozen',
    es: () => 'el nodo 1 debe ser el primer líder, y acababa de congelarse',
  }),
  'peer-was-read': entry({
    en: () => 'an earlier read had found its peer outdated, and should have repaired it',
    es: () => 'una lectura anterior encontró desactualizado al otro nodo y debió repararlo',
  }),
  'peer-reconnected': entry({
    en: () => 'its peer had been reconnected for long enough to get the write that it missed',
    es: () => 'el otro nodo llevaba reconectado el tiempo suficiente para recibir la escritura que se perdió',
  }),
  'needs-three': entry({
    en: () => 'writes need all three nodes (w=3), and one was partitioned',
    es: () => 'las escrituras necesitan los tres nodos (w=3), y uno estaba aislado',
  }),
  'level-one': entry({
    en: () => 'consistency level ONE needs only one node',
    es: () => 'el nivel de consistencia ONE solo necesita un nodo',
  }),
  'level-all': entry({
    en: () => 'consistency level ALL needs every node, and one was partitioned',
    es: () => 'el nivel de consistencia ALL necesita todos los nodos, y uno estaba aislado',
  }),
  'all-connected': entry({
    en: () => 'all nodes were connected again',
    es: () => 'todos los nodos volvían a estar conectados',
  }),
  'responds-alone': entry({
    en: () => 'a replica should respond on its own',
    es: () => 'una réplica debe responder por sí sola',
  }),
  'majority-up': entry({
    en: () => 'a majority of nodes was up and connected',
    es: () => 'una mayoría de los nodos estaba activa y conectada',
  }),
  'in-minority': entry({
    en: () => 'the node that received the request was partitioned from the majority',
    es: () => 'el nodo que recibió la solicitud estaba aislado de la mayoría',
  }),
  unhindered: entry({
    en: () => 'no fault was preventing the node from responding',
    es: () => 'ningún fallo impedía que el nodo respondiera',
  }),
};
