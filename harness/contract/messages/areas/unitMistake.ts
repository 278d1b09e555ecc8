/** The mistake that each test of a unit looks for. Each completes "a program that…". */
import { entry } from '../message.ts';

export const unitMistakeMessages = {
  'mistake-each-serves-alone': entry({
    en: () => 'does not replicate, or does not serve its clients in time while it is isolated',
    es: () => 'no replica, o no atiende a tiempo a sus clientes mientras está aislado',
  }),
  'mistake-agrees-in-time': entry({
    en: () => 'does not bring every write to every connected node in time',
    es: () => 'no lleva a tiempo cada escritura a todos los nodos conectados',
  }),
  'mistake-older-comes-late': entry({
    en: () => 'lets an older version that arrives late replace a newer one',
    es: () => 'deja que una versión antigua que llega tarde sustituya a una más nueva',
  }),
  'mistake-later-write-wins': entry({
    en: () => 'does not order a write after both the stored version and the clock of its client',
    es: () => 'no ordena una escritura después de la versión guardada y del reloj de su cliente',
  }),
  'mistake-conflicts-settle': entry({
    en: () => 'resolves concurrent writes differently on each node, or in favour of an overwritten value',
    es: () =>
      'resuelve las escrituras concurrentes de forma distinta en cada nodo, o a favor de un valor sobrescrito',
  }),
  'mistake-clocks-compare': entry({
    en: () => 'returns clocks that do not tell concurrent writes from successive ones',
    es: () => 'devuelve relojes que no distinguen las escrituras concurrentes de las sucesivas',
  }),
  'mistake-increments-add-up': entry({
    en: () => 'does not count in time while it is isolated, or does not add up the increments of all nodes',
    es: () => 'no cuenta a tiempo mientras está aislado, o no suma los incrementos de todos los nodos',
  }),
  'mistake-increments-count-once': entry({
    en: () => 'does not replicate, or counts an increment again when it is resent',
    es: () => 'no replica, o vuelve a contar un incremento cuando se reenvía',
  }),
  'mistake-increments-arrive-in-time': entry({
    en: () => 'does not bring every increment to every connected node in time',
    es: () => 'no lleva a tiempo cada incremento a todos los nodos conectados',
  }),
  'mistake-writes-need-quorum': entry({
    en: () => 'acknowledges a write that too few nodes have stored, or does not refuse it in time',
    es: () => 'confirma una escritura que han guardado muy pocos nodos, o no la rechaza a tiempo',
  }),
  'mistake-reads-need-quorum': entry({
    en: () =>
      'does not give a later write a later timestamp, does not return the newest copy of a quorum, or does not refuse a read without one',
    es: () =>
      'no da una marca de tiempo posterior a una escritura posterior, no devuelve la copia más reciente de un quórum, o no rechaza una lectura sin él',
  }),
  'mistake-serves-without-each-node': entry({
    en: () => 'does not replicate, or does not serve in time while one node is away',
    es: () => 'no replica, o no atiende a tiempo mientras falta un nodo',
  }),
  'mistake-read-repairs-copies': entry({
    en: () => 'leaves an older or missing copy as it is after a read',
    es: () => 'deja tal cual una copia antigua o ausente tras una lectura',
  }),
  'mistake-read-repairs-each-copy': entry({
    en: () => 'repairs only some of the copies that a read finds outdated',
    es: () => 'repara solo algunas de las copias atrasadas que encuentra una lectura',
  }),
  'mistake-one-and-default': entry({
    en: () => 'needs other nodes at level ONE, or too few without a level',
    es: () => 'necesita otros nodos con el nivel ONE, o muy pocos sin nivel',
  }),
  'mistake-all-and-default': entry({
    en: () => 'needs too few nodes at level ALL, or all of them without a level',
    es: () => 'necesita muy pocos nodos con el nivel ALL, o todos sin nivel',
  }),
  'mistake-large-write-quorum': entry({
    en: () => 'does not use the R of 1 and the W of 3 that it is given',
    es: () => 'no usa los valores R = 1 y W = 3 que recibe',
  }),
  'mistake-large-read-quorum': entry({
    en: () => 'does not use the R of 3 and the W of 1 that it is given',
    es: () => 'no usa los valores R = 3 y W = 1 que recibe',
  }),
  'mistake-hands-off-in-time': entry({
    en: () => 'does not deliver every write to every node in time, or delivers one over a newer value',
    es: () =>
      'no entrega a tiempo cada escritura a todos los nodos, o entrega una encima de un valor más reciente',
  }),
  'mistake-unlogged-write': entry({
    en: () => 'acknowledges a write that no follower has logged',
    es: () => 'confirma una escritura que ningún seguidor ha registrado',
  }),
  'mistake-wrong-role': entry({
    en: () => 'accepts a write on a follower, or /replicar on the leader',
    es: () => 'acepta una escritura en un seguidor, o /replicar en el líder',
  }),
  'mistake-follower-away': entry({
    en: () => 'does not acknowledge and replicate a write while one follower is away',
    es: () => 'no confirma y replica una escritura mientras falta un seguidor',
  }),
  'mistake-log-lost': entry({
    en: () => 'loses logged writes in a restart',
    es: () => 'pierde escrituras registradas al reiniciarse',
  }),
  'mistake-overtaken-write': entry({
    en: () => 'lets a follower log overlapping writes in another order than the leader',
    es: () => 'deja que un seguidor registre escrituras simultáneas en otro orden que el líder',
  }),
  'mistake-follower-outages': entry({
    en: () => 'does not give a follower the writes that it missed, in time and in order',
    es: () => 'no entrega a un seguidor, a tiempo y en orden, las escrituras que se perdió',
  }),
  'mistake-behind-after-restart': entry({
    en: () => 'leaves a follower without some writes after a restart',
    es: () => 'deja a un seguidor sin algunas escrituras tras un reinicio',
  }),
  'mistake-not-replicated': entry({
    en: () => 'does not replicate from node to node',
    es: () => 'no replica de un nodo a otro',
  }),
  'mistake-follower-lost': entry({
    en: () => 'does not start with node 1 as the leader, or stops serving without one follower',
    es: () => 'no empieza con el nodo 1 como líder, o deja de atender si falta un seguidor',
  }),
  'mistake-leaders-in-turn': entry({
    en: () => 'does not replace each leader in time',
    es: () => 'no reemplaza a tiempo a cada líder',
  }),
  'mistake-successor-hides-write': entry({
    en: () => "shows the last leader's last write only after another write",
    es: () => 'muestra la última escritura del líder anterior solo después de otra escritura',
  }),
  'mistake-acknowledged-alone': entry({
    en: () => 'acknowledges a write without a majority',
    es: () => 'confirma una escritura sin una mayoría',
  }),
  'mistake-majority-restarts': entry({
    en: () => 'does not recover an acknowledged write from disk when two nodes restart',
    es: () => 'no recupera del disco una escritura confirmada cuando se reinician dos nodos',
  }),
  'mistake-stale-node-elected': entry({
    en: () => 'loses an acknowledged write when two nodes are killed and one returns',
    es: () => 'pierde una escritura confirmada cuando se caen dos nodos y vuelve uno',
  }),
  'mistake-conflicting-logs': entry({
    en: () => "prefers an old leader's unconfirmed entries to acknowledged writes",
    es: () => 'prefiere las entradas sin confirmar de un líder antiguo a las escrituras confirmadas',
  }),
  'mistake-replaced-write': entry({
    en: () => 'acknowledges a write that the next leader has discarded',
    es: () => 'confirma una escritura que el siguiente líder ha descartado',
  }),
  'mistake-rival-leaders': entry({
    en: () => 'loses an acknowledged write when two nodes campaign at once',
    es: () => 'pierde una escritura confirmada cuando dos nodos se postulan a la vez',
  }),
  'mistake-old-leader-stays': entry({
    en: () => 'does not leave a replaced leader in time, or does not make it a follower',
    es: () => 'no abandona a tiempo a un líder reemplazado, o no lo convierte en seguidor',
  }),
  'mistake-restarts-behind': entry({
    en: () => 'does not bring each node up to date in time, or does not read from it',
    es: () => 'no pone al día a tiempo a cada nodo, o no lee de él',
  }),
};
