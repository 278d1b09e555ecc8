/** What `doctor` finds on a machine, and what it lacks. */
import { entry, type Texts } from '../message.ts';

export const doctorMessages = {
  'doctor.chromium': entry({
    en: () => 'needed only for the browser tests',
    es: () => 'solo hace falta para las pruebas con navegador',
  }),
  'doctor.compiler': entry({
    en: () =>
      'needed only for clock and disk faults on real programs, for simulating compiled programs, and for submissions in C',
    es: () =>
      'solo hace falta para los fallos de reloj y de disco en programas reales, para simular programas compilados y para las entregas en C',
  }),
  'doctor.power-loss': entry({
    en: () => 'power loss',
    es: () => 'corte de luz',
  }),
  'doctor.can-undo': entry({
    en: () => "a program's unsynced writes can be undone",
    es: () => 'se pueden deshacer las escrituras que un programa no sincronizó',
  }),
  'doctor.tracing': entry({
    en: () => 'tracing',
    es: () => 'rastreo',
  }),
  'doctor.compiled': entry({
    en: () => 'sim with compiled programs',
    es: () => 'sim con programas compilados',
  }),
  'doctor.can-trace': entry({
    en: () => 'their system calls can be simulated',
    es: () => 'se pueden simular sus llamadas al sistema',
  }),
  'doctor.cannot-run': entry<Texts<'what'>>({
    en: ({ what }) => `sim does not support ${what}`,
    es: ({ what }) => `sim no admite ${what}`,
  }),
  'doctor.namespaces': entry({
    en: () => 'namespaces',
    es: () => 'red propia',
  }),
  'doctor.own-network': entry({
    en: () => 'each node can get its own network namespace',
    es: () => 'cada nodo puede tener su propio espacio de nombres de red',
  }),
  'doctor.sandbox': entry({
    en: () => 'sandbox',
    es: () => 'aislamiento',
  }),
  'doctor.can-isolate': entry({
    en: () => 'nodes can be isolated from the rest of this machine',
    es: () => 'los nodos se pueden aislar del resto de esta máquina',
  }),
  'doctor.downloads': entry({
    en: () => 'downloads',
    es: () => 'descargas',
  }),
  'doctor.downloading-builds': entry({
    en: () => 'sandboxed builds that download',
    es: () => 'compilaciones aisladas que descargan',
  }),
  'doctor.can-download': entry({
    en: () => 'they can reach the internet, but no service of this machine',
    es: () => 'pueden llegar a internet, pero a ningún servicio de esta máquina',
  }),
  'doctor.supported': entry({
    en: () => 'supported',
    es: () => 'compatible',
  }),
  'doctor.cores': entry({
    en: () => 'cores',
    es: () => 'núcleos',
  }),
  'doctor.one-core': entry({
    en: () => 'nodes and harness share one core: expect slow runs',
    es: () => 'los nodos y Ordeal comparten un núcleo: las ejecuciones serán lentas',
  }),
  'doctor.enough-cores': entry({
    en: () => 'enough cores for a cluster and the harness',
    es: () => 'bastan para un clúster y para Ordeal',
  }),
  'doctor.load': entry({
    en: () => 'load average',
    es: () => 'carga media',
  }),
  'doctor.busy': entry({
    en: () => 'the machine is busy: latency and throughput will be inaccurate',
    es: () => 'la máquina está ocupada: la latencia y el rendimiento serán imprecisos',
  }),
  'doctor.idle': entry({
    en: () => 'the load is low enough for accurate measurements',
    es: () => 'la carga es lo bastante baja para medir con precisión',
  }),
  'doctor.sync': entry<Texts<'folder'>>({
    en: ({ folder }) => `fdatasync in ${folder} (ms)`,
    es: ({ folder }) => `fdatasync en ${folder} (ms)`,
  }),
  'doctor.slow-disk': entry({
    en: () => 'the disk is slow: its latency will dominate writes and benchmarks',
    es: () => 'el disco es lento: su latencia dominará las escrituras y las mediciones',
  }),
  'doctor.fast-disk': entry({
    en: () => 'no durable write can be faster than this',
    es: () => 'ninguna escritura duradera puede tardar menos',
  }),
  'doctor.unwritable': entry<Texts<'error'>>({
    en: ({ error }) => `cannot be written: ${error}`,
    es: ({ error }) => `no se puede escribir: ${error}`,
  }),
  'doctor.port': entry({
    en: () => 'free port',
    es: () => 'puerto libre',
  }),
  'doctor.can-listen': entry({
    en: () => 'nodes and the harness can listen on 127.0.0.1',
    es: () => 'los nodos y Ordeal pueden escuchar en 127.0.0.1',
  }),
  'doctor.platform': entry({
    en: () => 'platform',
    es: () => 'plataforma',
  }),
  'doctor.cluster': entry({
    en: () => 'running a cluster',
    es: () => 'ejecutar un clúster',
  }),
  'doctor.linux': entry({
    en: () => 'all features are supported',
    es: () => 'admite todas las funciones',
  }),
  'doctor.not-linux': entry({
    en: () =>
      'you need Linux for network namespaces, for the sandbox, for power loss, and to skew the clock of your own program',
    es: () =>
      'necesitas Linux para los espacios de nombres de red, el aislamiento, los cortes de luz y para desfasar el reloj de tu programa',
  }),
  'doctor.no-process-files': entry({
    en: () => 'Ordeal cannot confirm that a node is paused, or find processes that leave their process group',
    es: () =>
      'Ordeal no puede confirmar que un nodo está en pausa, ni encontrar los procesos que salen de su grupo',
  }),
  'doctor.process-files': entry({
    en: () => 'Ordeal can confirm that a node is paused, and find processes that leave their process group',
    es: () =>
      'Ordeal puede confirmar que un nodo está en pausa, y encontrar los procesos que salen de su grupo',
  }),
  'doctor.package': entry<Texts<'so' | 'name'>>({
    en: ({ so, name }) => `${so} (package ${name})`,
    es: ({ so, name }) => `${so} (paquete ${name})`,
  }),
  'doctor.linux-only': entry<Texts<'so'>>({
    en: ({ so }) => `${so} (Linux only)`,
    es: ({ so }) => `${so} (solo en Linux)`,
  }),
  'doctor.only-for': entry<Texts<'use'>>({
    en: ({ use }) => `needed only for ${use}`,
    es: ({ use }) => `solo hace falta para ${use}`,
  }),
  'doctor.faketime': entry({
    en: () => 'needed only for clock faults on submissions and databases',
    es: () => 'solo hace falta para los fallos de reloj en entregas y bases de datos',
  }),
  'doctor.bad': entry({
    en: () => 'BAD',
    es: () => 'MAL',
  }),
  'doctor.not-found': entry({
    en: () => 'not found',
    es: () => 'no disponible',
  }),
  'install.missing': entry<Texts<'programs' | 'commands'>>({
    en: ({ programs, commands }) => `${programs} cannot be found: ${commands}`,
    es: ({ programs, commands }) => `falta instalar ${programs}: ${commands}`,
  }),
  'install.too-old': entry<Texts<'name' | 'version' | 'min' | 'how'>>({
    en: ({ name, version, min, how }) =>
      `${name} ${version} is too old: put version ${min} or newer first on the PATH${how}`,
    es: ({ name, version, min, how }) =>
      `${name} ${version} es demasiado antiguo: pon la versión ${min} o una posterior al principio del PATH${how}`,
  }),
  'doctor.write': entry<Texts<'node'>>({
    en: ({ node }) => `a write at ${node}`,
    es: ({ node }) => `una escritura en ${node}`,
  }),
  'doctor.read': entry<Texts<'node'>>({
    en: ({ node }) => `a read at ${node}`,
    es: ({ node }) => `una lectura en ${node}`,
  }),
  'doctor.missing': entry<Texts<'node'>>({
    en: ({ node }) => `a missing key at ${node}`,
    es: ({ node }) => `una clave inexistente en ${node}`,
  }),
  'doctor.overwrite': entry<Texts<'node'>>({
    en: ({ node }) => `an overwrite at ${node}`,
    es: ({ node }) => `una sobrescritura en ${node}`,
  }),
  'doctor.stopped': entry<Texts<'what'>>({
    en: ({ what }) => `${what}, which is stopped`,
    es: ({ what }) => `${what}, que está detenido`,
  }),
  'doctor.acknowledged': entry({
    en: () => 'acknowledged',
    es: () => 'confirmada',
  }),
  'doctor.no-key': entry({
    en: () => 'the key is missing',
    es: () => 'la clave no existe',
  }),
  'doctor.value': entry<Texts<'value'>>({
    en: ({ value }) => `the value is ${value}`,
    es: ({ value }) => `el valor es ${value}`,
  }),
  'doctor.failed': entry<Texts<'error'>>({
    en: ({ error }) => `no effect (${error})`,
    es: ({ error }) => `sin efecto (${error})`,
  }),
  'doctor.unknown': entry<Texts<'error'>>({
    en: ({ error }) => `outcome unknown (${error})`,
    es: ({ error }) => `resultado desconocido (${error})`,
  }),
  'doctor.not-understood': entry({
    en: () =>
      'the steps marked ✗ were not read as they should be. Correct "protocol", "api" or the adapter: harness/docs/adapters.md',
    es: () =>
      'los pasos marcados con ✗ no se interpretaron como deben. Corrige "protocol", "api" o el adaptador: harness/docs/adapters.es.md',
  }),
  'doctor.no-keys': entry({
    en: () => 'doctor DIR needs a program that writes and reads keys. Try jepsen DIR --faults none',
    es: () => 'doctor DIR necesita un programa que escriba y lea claves. Prueba jepsen DIR --faults none',
  }),
  'power.processor': entry({
    en: () => 'an x86-64 or ARM64 processor',
    es: () => 'un procesador x86-64 o ARM64',
  }),
  'power.kernel': entry<Texts<'version'>>({
    en: ({ version }) => `Linux ${version} or newer, with seccomp`,
    es: ({ version }) => `Linux ${version} o posterior, con seccomp`,
  }),
  'power.compiler': entry({
    en: () => 'a C compiler (apt-get install gcc libc6-dev)',
    es: () => 'un compilador de C (apt-get install gcc libc6-dev)',
  }),
  'power.missing': entry<Texts<'missing'>>({
    en: ({ missing }) => `power loss needs ${missing}`,
    es: ({ missing }) => `los cortes de luz necesitan ${missing}`,
  }),
  'power.headers': entry({
    en: () => 'power loss needs a C compiler with the headers of libc6-dev',
    es: () => 'los cortes de luz necesitan un compilador de C con las cabeceras de libc6-dev',
  }),
  'power.unavailable': entry({
    en: () => 'power loss is unavailable on this machine',
    es: () => 'los cortes de luz no están disponibles en esta máquina',
  }),
};
