/** Faults on other hosts. */
import { entry, type Texts } from '../message.ts';

/** Those that a history may hold. */
export const storedHostMessages = {
  'host-failed': entry<Texts<'node' | 'why'>>({
    en: ({ node, why }) => `on the host of ${node}: ${why}`,
    es: ({ node, why }) => `en la máquina de ${node}: ${why}`,
  }),
  'hosts-without-start': entry({
    en: () => 'the test has no hosts.start to restart the server with',
    es: () => 'la prueba no tiene hosts.start para reiniciar el servidor',
  }),
  'shell-ended': entry({
    en: () => 'the shell has ended',
    es: () => 'el intérprete de órdenes ha terminado',
  }),
  'shell-silent': entry<Texts<'ms'>>({
    en: ({ ms }) => `the shell did not reply within ${ms} ms`,
    es: ({ ms }) => `el intérprete de órdenes no respondió en ${ms} ms`,
  }),
  'ordeal-suspended': entry({
    en: () => 'Ordeal was suspended',
    es: () => 'se suspendió Ordeal',
  }),
  'process-gone': entry({
    en: () => 'its process is gone',
    es: () => 'su proceso ya no existe',
  }),
};

export const hostMessages = {
  ...storedHostMessages,
  'needs-host-faults': entry({
    en: () =>
      'faults on its hosts need --host-faults. Add that flag if nobody depends on this cluster, or else --faults none',
    es: () =>
      'los fallos en sus máquinas necesitan --host-faults. Añade esa opción si nadie depende de este clúster, o si no --faults none',
  }),
  'host-faults-unused': entry({
    en: () => '--host-faults applies only to a test file that has hosts',
    es: () => '--host-faults solo sirve para un archivo de prueba que tenga hosts',
  }),
  'no-hosts': entry<Texts<'file'>>({
    en: ({ file }) => `${file} has no hosts. Faults on this machine end with their run, and need no healing`,
    es: ({ file }) =>
      `${file} no tiene hosts. Los fallos en esta máquina terminan con su ejecución y no hay que repararlos`,
  }),
  'not-on-hosts': entry({
    en: () => 'on other hosts, Ordeal only cuts links and signals the server',
    es: () => 'en otras máquinas, Ordeal solo corta enlaces y envía señales al servidor',
  }),
  'hosts-without-pid': entry({
    en: () => 'the test has no hosts.pid to find the server with',
    es: () => 'la prueba no tiene hosts.pid para encontrar el servidor',
  }),
  'hosts-need-words': entry<Texts<'field'>>({
    en: ({ field }) => `hosts.${field} must return an array of strings that is not empty`,
    es: ({ field }) => `hosts.${field} debe devolver una lista de cadenas que no esté vacía`,
  }),
  'filter-only-holds': entry({
    en: () =>
      "a packet filter on a host can only stall a link in both directions. Use partitions with mode 'hold', and without 'one-way', from or to",
    es: () =>
      "un filtro de paquetes en una máquina solo puede detener un enlace en ambos sentidos. Usa particiones con mode 'hold', y sin 'one-way', from ni to",
  }),
  'host-address-shared': entry<Texts<'node' | 'address'>>({
    en: ({ node, address }) =>
      `a partition cannot tell ${node} from the others by the address ${address}. Set hosts.addresses to the addresses that the nodes use among themselves`,
    es: ({ node, address }) =>
      `una partición no puede distinguir a ${node} de los demás por la dirección ${address}. Indica en hosts.addresses las direcciones que usan los nodos entre sí`,
  }),
  'host-unreachable': entry<Texts<'node' | 'why' | 'command'>>({
    en: ({ node, why, command }) =>
      `no shell on the host of ${node}: ${why}\nThis command must open one without asking anything:\n  ${command}`,
    es: ({ node, why, command }) =>
      `no hay un intérprete de órdenes en la máquina de ${node}: ${why}\nEsta orden debe abrir uno sin preguntar nada:\n  ${command}`,
  }),
  'host-needs-root': entry<Texts<'node'>>({
    en: ({ node }) =>
      `the shell on the host of ${node} is not root's. End hosts.shell with 'sudo', '-n', 'bash'`,
    es: ({ node }) =>
      `el intérprete de la máquina de ${node} no es de root. Termina hosts.shell con 'sudo', '-n', 'bash'`,
  }),
  'host-lacks': entry<Texts<'node' | 'tools'>>({
    en: ({ node, tools }) =>
      `the host of ${node} lacks ${tools}. It needs nftables, util-linux, coreutils and findutils`,
    es: ({ node, tools }) =>
      `a la máquina de ${node} le falta ${tools}. Necesita nftables, util-linux, coreutils y findutils`,
  }),
  'host-in-use': entry<Texts<'node'>>({
    en: ({ node }) =>
      `the host of ${node} is in use by another run, or by another node of this test. Stop that run, and give each node its own host`,
    es: ({ node }) =>
      `la máquina de ${node} está ocupada por otra ejecución, o por otro nodo de esta prueba. Detén esa ejecución, y da a cada nodo su propia máquina`,
  }),
  'server-not-found': entry<Texts<'node' | 'why'>>({
    en: ({ node, why }) =>
      `hosts.pid does not name the server of ${node}: ${why}. Correct it, or set hosts.port to the port that the server listens on`,
    es: ({ node, why }) =>
      `hosts.pid no indica el servidor de ${node}: ${why}. Corrígelo, o pon en hosts.port el puerto en el que escucha el servidor`,
  }),
  'server-not-back': entry<Texts<'node' | 'why'>>({
    en: ({ node, why }) => `the server of ${node} is not running: ${why}`,
    es: ({ node, why }) => `el servidor de ${node} no está en marcha: ${why}`,
  }),
  'faults-remain': entry<Texts<'node' | 'faults'>>({
    en: ({ node, faults }) => `faults remain on the host of ${node}: ${faults}`,
    es: ({ node, faults }) => `quedan fallos en la máquina de ${node}: ${faults}`,
  }),
  'run-heal': entry<Texts<'problem' | 'command'>>({
    en: ({ problem, command }) => `${problem}\nTo heal and check the hosts:\n  ${command}`,
    es: ({ problem, command }) => `${problem}\nPara reparar y comprobar las máquinas:\n  ${command}`,
  }),
  'restarted-early': entry<Texts<'node'>>({
    en: ({ node }) =>
      `something else restarted ${node}, so it was down for less time than the history shows. Turn off automatic restarts for the test`,
    es: ({ node }) =>
      `otra cosa reinició ${node}, así que estuvo caído menos tiempo del que muestra la historia. Desactiva los reinicios automáticos durante la prueba`,
  }),
  'lease-lost': entry<Texts<'node' | 'why'>>({
    en: ({ node, why }) => `the lease on the host of ${node} was lost, so the faults ended early: ${why}`,
    es: ({ node, why }) =>
      `se perdió la concesión en la máquina de ${node}, así que los fallos terminaron antes de tiempo: ${why}`,
  }),
  'checking-hosts': entry({
    en: () => 'checking the hosts',
    es: () => 'comprobando las máquinas',
  }),
  'host-healthy': entry<Texts<'node'>>({
    en: ({ node }) => `${node}: no fault remains`,
    es: ({ node }) => `${node}: no queda ningún fallo`,
  }),
  'server-started': entry<Texts<'node'>>({
    en: ({ node }) => `${node}: its server was down, and has been started`,
    es: ({ node }) => `${node}: su servidor estaba caído y se ha arrancado`,
  }),
  'host-healed': entry<Texts<'node' | 'faults'>>({
    en: ({ node, faults }) => `${node}: undid ${faults}; no fault remains`,
    es: ({ node, faults }) => `${node}: se deshizo ${faults}; no queda ningún fallo`,
  }),
};
