/** A user's test in virtual time, and tests of replicas. */
import { entry, type Texts } from '../message.ts';

/** Each completes "sim does not support …". */
const unsupported = {
  'own.running-cluster': entry({
    en: () => 'a cluster that is already running',
    es: () => 'un clúster que ya está en marcha',
  }),
  'own.standby': entry<Texts<'name'>>({
    en: ({ name }) => `more than one server of ${name}`,
    es: ({ name }) => `más de un servidor de ${name}`,
  }),
  'own.first-data': entry<Texts<'how'>>({
    en: ({ how }) => `this server: the command that creates its data ${how}`,
    es: ({ how }) => `este servidor: el comando que crea sus datos ${how}`,
  }),
  'own.never-ended': entry({
    en: () => 'did not end',
    es: () => 'no terminó',
  }),
  'own.role': entry<Texts<'role' | 'what'>>({
    en: ({ role, what }) => `the role ${role}, which needs ${what}`,
    es: ({ role, what }) => `el rol ${role}, que necesita ${what}`,
  }),
  'own.changes-files': entry({
    en: () => 'this change to a file (only prepare may write to node.folder, and it may write nowhere else)',
    es: () =>
      'este cambio en un archivo (solo prepare puede escribir en node.folder, y no puede escribir en otro sitio)',
  }),
  'own.prepared-path': entry<Texts<'file'>>({
    en: ({ file }) => `node.folder inside ${file}, for a Python program (pass the path as an argument)`,
    es: ({ file }) =>
      `node.folder dentro de ${file}, para un programa en Python (pasa la ruta como argumento)`,
  }),
  'own.prepared-link': entry<Texts<'file'>>({
    en: ({ file }) => `a prepare that changes ${file} through a symbolic link`,
    es: ({ file }) => `un prepare que cambia ${file} a través de un enlace simbólico`,
  }),
  'own.changing-command': entry<Texts<'role'>>({
    en: ({ role }) =>
      `the command of the role ${role}, which depends on files, variables that change, or chance`,
    es: ({ role }) =>
      `el comando del rol ${role}, que depende de archivos, de variables que cambian o del azar`,
  }),
  'own.waiting-prepare': entry<Texts<'node' | 'time'>>({
    en: ({ node, time }) =>
      `a prepare that waits, as that of ${node} did for ${time} (nodes are prepared one at a time)`,
    es: ({ node, time }) =>
      `un prepare que espera, como el de ${node} durante ${time} (los nodos se preparan de uno en uno)`,
  }),
  'own.fault': entry<Texts<'fault'>>({
    en: ({ fault }) => `the fault ${fault}, which runs the test's own code (--faults can leave it out)`,
    es: ({ fault }) => `el fallo ${fault}, que ejecuta código de la prueba (--faults permite omitirlo)`,
  }),
  'own.import': entry<Texts<'why'>>({
    en: ({ why }) => `something that the test file loads (${why})`,
    es: ({ why }) => `algo que carga el archivo de la prueba (${why})`,
  }),
  'own.socket': entry({
    en: () => 'a socket that the test file opens while it loads (open it in connect)',
    es: () => 'un socket que el archivo de la prueba abre al cargarse (ábrelo en connect)',
  }),
};

export const ownTestMessages = {
  ...unsupported,
  'own.no-rounds': entry({
    en: () =>
      'the profiles rounds, laggards and syncs need a test with one role, a built-in workload, and partition, kill or pause among faults that have no parameters',
    es: () =>
      'los perfiles rounds, laggards y syncs necesitan una prueba con un solo rol, una carga integrada, y partition, kill o pause entre fallos sin parámetros',
  }),
  'own.invariants-ended': entry<Texts<'fault'>>({
    en: ({ fault }) =>
      `Raft's invariants were not checked after the fault ${fault} first began, because it may erase a node's data. To check them throughout, also run without that fault`,
    es: ({ fault }) =>
      `los invariantes de Raft no se comprobaron desde que el fallo ${fault} empezó por primera vez, porque puede borrar los datos de un nodo. Para comprobarlos hasta el final, ejecuta también sin ese fallo`,
  }),
  'own.crash-loses-messages': entry<Texts<'fault'>>({
    en: ({ fault }) =>
      `the fault ${fault} loses the messages of a replica: set transport: { loses: true }, or leave the fault out`,
    es: ({ fault }) =>
      `el fallo ${fault} pierde los mensajes de una réplica: define transport: { loses: true } u omite el fallo`,
  }),
};
