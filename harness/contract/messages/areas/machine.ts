/** What this machine lacks or forbids, so that a run cannot start. */
import { entry, type Texts } from '../message.ts';

export const machineMessages = {
  'machine.exit-code': entry<Texts<'status'>>({
    en: ({ status }) => `exit code ${status}`,
    es: ({ status }) => `código de salida ${status}`,
  }),
  'machine.no-host-names': entry<Texts<'cause'>>({
    en: ({ cause }) => `this machine cannot give nodes host names (${cause}): apt-get install hostname mount`,
    es: ({ cause }) =>
      `esta máquina no puede dar nombres de host a los nodos (${cause}): apt-get install hostname mount`,
  }),
  'machine.not-linux': entry({
    en: () => 'namespaces need Linux',
    es: () => 'los espacios de nombres necesitan Linux',
  }),
  'machine.missing-tools': entry<Texts<'tools' | 'needed'>>({
    en: ({ tools, needed }) => `${tools} cannot be found: apt-get install ${needed}`,
    es: ({ tools, needed }) => `no se encuentra ${tools}: apt-get install ${needed}`,
  }),
  'machine.probe-failed': entry<Texts<'error'>>({
    en: ({ error }) => `namespaces could not be tried: ${error}`,
    es: ({ error }) => `no se pudieron probar los espacios de nombres: ${error}`,
  }),
  'machine.old-bubblewrap': entry<Texts<'error'>>({
    en: ({ error }) =>
      `bubblewrap is too old or setuid (${error}): install bubblewrap 0.7.0 or later, without setuid`,
    es: ({ error }) =>
      `bubblewrap es demasiado antiguo o tiene setuid (${error}): instala bubblewrap 0.7.0 o posterior, sin setuid`,
  }),
  'machine.pasta-failed': entry<Texts<'error'>>({
    en: ({ error }) =>
      `pasta failed (${error}): it needs an IPv4 route to the internet, and access to /dev/net/tun`,
    es: ({ error }) => `pasta falló (${error}): necesita una ruta IPv4 a internet y acceso a /dev/net/tun`,
  }),
  'machine.no-downloads': entry<Texts<'why'>>({
    en: ({ why }) => `the build had no network, because ${why}`,
    es: ({ why }) => `la compilación no tuvo red, porque ${why}`,
  }),
  'machine.only-internet': entry({
    en: () =>
      'a sandboxed build reaches other machines by IPv4, but no service of this one: use a proxy or mirror on another machine, or install the packages beforehand',
    es: () =>
      'una compilación aislada llega a otras máquinas por IPv4, pero a ningún servicio de esta: usa un proxy o una réplica en otra máquina, o instala antes los paquetes',
  }),
  'machine.namespaces-forbidden': entry<Texts<'error' | 'hint'>>({
    en: ({ error, hint }) => `this system does not allow creating namespaces (${error}): ${hint}`,
    es: ({ error, hint }) => `este sistema no permite crear espacios de nombres (${error}): ${hint}`,
  }),
  'machine.use-privileged': entry({
    en: () => 'in a container, start it with --privileged',
    es: () => 'si es un contenedor, arráncalo con --privileged',
  }),
  'machine.use-root': entry({
    en: () => 'run the command as root',
    es: () => 'ejecuta el comando como root',
  }),
  'machine.use-sysctl': entry<Texts<'name' | 'value'>>({
    en: ({ name, value }) => `sudo sysctl -w ${name}=${value}, or run the command as root`,
    es: ({ name, value }) => `sudo sysctl -w ${name}=${value}, o ejecuta el comando como root`,
  }),
  'machine.windows': entry<Texts<'what'>>({
    en: ({ what }) =>
      `${what} needs Linux or macOS. On Windows, run Ordeal inside WSL2 (wsl --install). Without WSL2, you can still use check, sim and bench --sim`,
    es: ({ what }) =>
      `${what} necesita Linux o macOS. En Windows, ejecuta Ordeal dentro de WSL2 (wsl --install). Sin WSL2 puedes usar check, sim y bench --sim`,
  }),
  'machine.real-test': entry({
    en: () => 'a test on real processes',
    es: () => 'una prueba con procesos reales',
  }),
  'machine.grading': entry({
    en: () => 'grading',
    es: () => 'la calificación',
  }),
  'machine.flags-need-linux': entry({
    en: () => '--sandbox and --network netns need Linux; run without them',
    es: () => '--sandbox y --network netns necesitan Linux; ejecuta el comando sin ellos',
  }),
  'machine.sandbox-needs-netns': entry({
    en: () => '--sandbox needs --network netns; otherwise nodes could still reach every port of this machine',
    es: () =>
      '--sandbox necesita --network netns; de lo contrario, los nodos seguirían llegando a todos los puertos de esta máquina',
  }),
  'machine.network-failed': entry<Texts<'status' | 'error' | 'script'>>({
    en: ({ status, error, script }) =>
      `could not configure the cluster network (${status}): ${error}\n${script}`,
    es: ({ status, error, script }) =>
      `no se pudo configurar la red del clúster (${status}): ${error}\n${script}`,
  }),
  'machine.no-free-port': entry<Texts<'attempts'>>({
    en: ({ attempts }) =>
      `no free port was found in ${attempts} attempts; stop some of the servers on this machine`,
    es: ({ attempts }) =>
      `no se encontró un puerto libre en ${attempts} intentos; detén algunos servidores de esta máquina`,
  }),
  'machine.port-lost': entry<Texts<'port'>>({
    en: ({ port }) => `port ${port} was taken by another program`,
    es: ({ port }) => `otro programa ocupó el puerto ${port}`,
  }),
  'machine.clock-folder': entry<Texts<'folder'>>({
    en: ({ folder }) =>
      `clock faults cannot run in ${folder}: a preloaded library needs a path without spaces or colons; choose another --out, or another TMPDIR`,
    es: ({ folder }) =>
      `los fallos de reloj no funcionan en ${folder}: una biblioteca precargada necesita una ruta sin espacios ni dos puntos; elige otro --out u otro TMPDIR`,
  }),
  'machine.supervisor-late': entry<Texts<'order' | 'ms'>>({
    en: ({ order, ms }) => `the supervisor did not complete "${order}" within ${ms} ms`,
    es: ({ order, ms }) => `el supervisor no completó "${order}" en ${ms} ms`,
  }),
  'machine.earlier': entry({
    en: () => 'earlier in the run',
    es: () => 'en un momento anterior de la ejecución',
  }),
  'machine.supervisor-died': entry<Texts<'why'>>({
    en: ({ why }) => `the supervisor of the cluster died (${why}); its nodes were killed`,
    es: ({ why }) => `el supervisor del clúster cayó (${why}); sus nodos se detuvieron`,
  }),
  'machine.loopback-aliases': entry<Texts<'command'>>({
    en: ({ command }) => `each node needs its own loopback address. Add them with: ${command}`,
    es: ({ command }) => `cada nodo necesita su propia dirección de loopback. Añádelas con: ${command}`,
  }),
  'machine.low-port': entry<Texts<'port' | 'node'>>({
    en: ({ port, node }) => `port ${port} of ${node} needs root, or --network netns`,
    es: ({ port, node }) => `el puerto ${port} de ${node} necesita root, o --network netns`,
  }),
  'machine.not-a-folder': entry({
    en: () => 'it is a file, not a folder',
    es: () => 'es un archivo, no una carpeta',
  }),
  'machine.run-unwritable': entry<Texts<'path' | 'why'>>({
    en: ({ path, why }) =>
      `the run folder cannot be written: ${path}: ${why}. Choose another folder with --out DIR.`,
    es: ({ path, why }) =>
      `no se puede escribir la carpeta de la ejecución: ${path}: ${why}. Elige otra carpeta con --out DIR.`,
  }),
};
