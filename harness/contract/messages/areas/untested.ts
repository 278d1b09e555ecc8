/** What a run left untested, and what would test it. */
import { entry, type Texts } from '../message.ts';

export const untestedMessages = {
  'untested-partition': entry({ en: () => 'network partitions', es: () => 'particiones de red' }),
  'untested-kill': entry({ en: () => 'crashes', es: () => 'caídas' }),
  'untested-pause': entry({ en: () => 'paused nodes', es: () => 'nodos en pausa' }),
  'untested-disk': entry({ en: () => 'power loss', es: () => 'cortes de corriente' }),
  'untested-disk-error': entry({ en: () => 'errors of the disk', es: () => 'errores del disco' }),
  'untested-disk-full': entry({ en: () => 'a full disk', es: () => 'un disco lleno' }),
  'untested-corrupt': entry({ en: () => 'corrupt files', es: () => 'archivos corruptos' }),
  'untested-folders': entry({ en: () => 'syncs of folders', es: () => 'sincronización de carpetas' }),
  'to-test-folders': entry({
    en: () => '"syncsFolders": true in submission.json',
    es: () => '"syncsFolders": true en submission.json',
  }),
  'untested-clock': entry({ en: () => 'clock skew', es: () => 'desfase de relojes' }),
  'untested-membership': entry({ en: () => 'changes of membership', es: () => 'cambios de miembros' }),
  'untested-locks': entry({ en: () => 'locks', es: () => 'cerrojos' }),
  'untested-stock': entry({ en: () => 'sales from a stock', es: () => 'ventas de existencias' }),
  'untested-transactions': entry({ en: () => 'transactions', es: () => 'transacciones' }),
  'untested-failover': entry({ en: () => 'a change of leader', es: () => 'un cambio de líder' }),
  'untested-given-up': entry<Texts<'level'>>({
    en: ({ level }) => `the guarantee "${level}", which these options give up`,
    es: ({ level }) => `la garantía "${level}", a la que renuncian estas opciones`,
  }),
  'untested-situations': entry<Texts<'count' | 'planned'>>({
    en: ({ count, planned }) => `${count} of the ${planned} planned situations`,
    es: ({ count, planned }) => `${count} de las ${planned} situaciones previstas`,
  }),
  'untested-sizes': entry<Texts<'sizes'>>({
    en: ({ sizes }) => `clusters of ${sizes} nodes`,
    es: ({ sizes }) => `clústeres de ${sizes} nodos`,
  }),
  'to-test-fixed-sizes': entry({
    en: () => 'another submission.json, whose "nodes" and lists have that size',
    es: () => 'otro submission.json, con "nodes" y listas de ese tamaño',
  }),
  'to-test-situations': entry({
    en: () => 'a longer --time-limit',
    es: () => 'un --time-limit mayor',
  }),
  'to-test-missed-situations': entry({
    en: () => 'another --seed (Ordeal tried in vain, and the system may rule that out)',
    es: () => 'otra --seed (Ordeal lo intentó sin éxito, y puede que el sistema lo impida)',
  }),
  'to-test-snapshots': entry({
    en: () => 'frequent snapshots (for a follower to fall behind one)',
    es: () => 'instantáneas frecuentes (para que un seguidor quede por detrás de una)',
  }),
  'to-test-syncs': entry({
    en: () => '"survivesPowerLoss": true in submission.json',
    es: () => '"survivesPowerLoss": true en submission.json',
  }),
  'to-test-clocks': entry({
    en: () => '"survivesClockSkew": true in submission.json',
    es: () => '"survivesClockSkew": true en submission.json',
  }),
  'to-test-failover-one-writer': entry({
    en: () => 'remove "writes" from "api", if another node can take over',
    es: () => 'quita "writes" de "api", si otro nodo puede tomar el relevo',
  }),
  'to-test-failover-by-default': entry({
    en: () => 'leave out --faults, --schedule and --time-limit',
    es: () => 'omite --faults, --schedule y --time-limit',
  }),
  'to-test-failover-by-profile': entry({
    en: () => '--profile failover, without --faults, --schedule or --time-limit',
    es: () => '--profile failover, sin --faults, --schedule ni --time-limit',
  }),
  'to-test-levels': entry({ en: () => 'another --workload', es: () => 'otra --workload' }),
  'to-test-failover-no-leader': entry({
    en: () => 'a "leader" route in "api", so that Ordeal can find the leader',
    es: () => 'una ruta "leader" en "api", para que Ordeal encuentre al líder',
  }),
};
