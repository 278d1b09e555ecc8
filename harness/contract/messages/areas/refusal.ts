/** What a simulated program does that the simulator lacks. Each completes "sim does not support…", and stored.ts reads it back. */
import { entry, type Texts } from '../message.ts';

export const refusalMessages = {
  'stream-as-data': entry<Texts<'name'>>({
    en: ({ name }) => `fs.${name} of a stream or an iterable`,
    es: ({ name }) => `fs.${name} de un stream o un iterable`,
  }),
  'read-outside': entry<Texts<'path'>>({
    en: ({ path }) => `reading ${path}, which is outside the program's folder`,
    es: ({ path }) => `leer ${path}, que está fuera de la carpeta del programa`,
  }),
  chmod: entry({
    en: () => 'fs.chmod of a directory, or one that takes access from the owner',
    es: () => 'fs.chmod de un directorio, o que quite permisos al dueño',
  }),
  chown: entry({
    en: () => 'fs.chown to another user',
    es: () => 'fs.chown a otro usuario',
  }),
  'recursive-readdir': entry({
    en: () => 'fs.readdir with recursive',
    es: () => 'fs.readdir con recursive',
  }),
  'rename-directory': entry({
    en: () => 'renaming a directory',
    es: () => 'renombrar un directorio',
  }),
  'blocking-stdin': entry({
    en: () => 'a blocking read of stdin',
    es: () => 'una lectura bloqueante de stdin',
  }),
  'file-property': entry<Texts<'name'>>({
    en: ({ name }) => `the ${name} of a file`,
    es: ({ name }) => `el campo ${name} de un archivo`,
  }),
  'files-over-limit': entry<{ fileMiB: number; diskMiB: number; largest: string }>({
    en: ({ fileMiB, diskMiB, largest }) =>
      `files of more than ${fileMiB} MiB each or ${diskMiB} MiB in all (the largest is ${largest})`,
    es: ({ fileMiB, diskMiB, largest }) =>
      `archivos de más de ${fileMiB} MiB cada uno o ${diskMiB} MiB en total (el mayor es ${largest})`,
  }),
  'computed-require': entry<Texts<'name'>>({
    en: ({ name }) => `require('${name}') with a computed name or through createRequire`,
    es: ({ name }) => `require('${name}') con un nombre calculado o mediante createRequire`,
  }),
  'bind-descriptor': entry({
    en: () => 'binding to a descriptor',
    es: () => 'hacer bind a un descriptor',
  }),
  'udp-broadcast': entry({
    en: () => 'UDP broadcast and multicast',
    es: () => 'broadcast ni multicast de UDP',
  }),
  'ipv6-lookup': entry({
    en: () => 'IPv6 look-ups',
    es: () => 'consultas de IPv6',
  }),
  'fetch-dispatcher': entry({
    en: () => 'fetch with a dispatcher',
    es: () => 'fetch con un dispatcher',
  }),
  'fetch-body': entry<Texts<'tag'>>({
    en: ({ tag }) => `a fetch body that is a ${tag}`,
    es: ({ tag }) => `un cuerpo de fetch que sea un ${tag}`,
  }),
  'fetch-compressed': entry({
    en: () => 'fetch of a compressed response',
    es: () => 'fetch de una respuesta comprimida',
  }),
  'http2-tls': entry({
    en: () => 'HTTP/2 over TLS',
    es: () => 'HTTP/2 sobre TLS',
  }),
  'listen-handle': entry({
    en: () => 'listening on a handle',
    es: () => 'escuchar en un handle',
  }),
  'unix-sockets': entry({
    en: () => 'Unix domain sockets',
    es: () => 'sockets de dominio Unix',
  }),
  'local-port': entry({
    en: () => 'net.connect with localPort',
    es: () => 'net.connect con localPort',
  }),
  'call-option': entry<Texts<'call' | 'name'>>({
    en: ({ call, name }) => `${call} with the option ${name}`,
    es: ({ call, name }) => `${call} con la opción ${name}`,
  }),
  'unusual-arguments': entry<Texts<'call'>>({
    en: ({ call }) => `${call} with unusual arguments`,
    es: ({ call }) => `${call} con argumentos poco habituales`,
  }),
  'socket-option': entry<Texts<'name'>>({
    en: ({ name }) => `net.Socket with the option ${name}`,
    es: ({ name }) => `net.Socket con la opción ${name}`,
  }),
  'ephemeral-port': entry({
    en: () => 'a fixed port in the ephemeral range',
    es: () => 'un puerto fijo en el rango efímero',
  }),
  'shared-folder-in-javascript': entry({
    en: () => 'a shared folder in JavaScript',
    es: () => 'una carpeta compartida en JavaScript',
  }),
  'only-node': entry<Texts<'runtime'>>({
    en: ({ runtime }) => `${runtime} (only Node's API is simulated)`,
    es: ({ runtime }) => `${runtime} (solo se simula la API de Node)`,
  }),
  'no-script': entry<Texts<'interpreter'>>({
    en: ({ interpreter }) => `${interpreter} without a script`,
    es: ({ interpreter }) => `${interpreter} sin un script`,
  }),
  'python-in-shared-folder': entry<Texts<'folder'>>({
    en: ({ folder }) => `a Python program directly in ${folder} (move it to a folder of its own)`,
    es: ({ folder }) =>
      `un programa de Python que está directamente en ${folder} (muévelo a una carpeta propia)`,
  }),
  'system-call': entry<Texts<'call'>>({
    en: ({ call }) => `the system call ${call}`,
    es: ({ call }) => `la llamada al sistema ${call}`,
  }),
  'path-not-utf8': entry({
    en: () => 'a file name that is not UTF-8',
    es: () => 'un nombre de archivo que no es UTF-8',
  }),
  'special-file': entry<Texts<'path'>>({
    en: ({ path }) => `the device or named pipe ${path}`,
    es: ({ path }) => `el dispositivo o la tubería con nombre ${path}`,
  }),
  'change-outside-node': entry<Texts<'path'>>({
    en: ({ path }) => `changing ${path}, which is outside the node's folders`,
    es: ({ path }) => `modificar ${path}, que está fuera de las carpetas del nodo`,
  }),
  'ended-from-outside': entry({
    en: () => 'a process that Linux or another program has killed, perhaps for lack of memory',
    es: () => 'un proceso que Linux u otro programa ha matado, quizá por falta de memoria',
  }),
  'machine-exhausted': entry<Texts<'call'>>({
    en: ({ call }) =>
      `a program that needs more processes, memory or space than this machine has left (in ${call})`,
    es: ({ call }) =>
      `un programa que necesita más procesos, memoria o espacio de los que le quedan a esta máquina (en ${call})`,
  }),
  'other-processor': entry<Texts<'processor'>>({
    en: ({ processor }) => `an executable that is not for ${processor}`,
    es: ({ processor }) => `un ejecutable que no es para ${processor}`,
  }),
  'not-an-executable': entry<Texts<'program'>>({
    en: ({ program }) =>
      `${program}, which is neither an executable for this machine nor a script with a #! line`,
    es: ({ program }) =>
      `${program}, que no es un ejecutable para esta máquina ni un script con una línea #!`,
  }),
  'thread-limit': entry<Texts<'limit'>>({
    en: ({ limit }) => `more than ${limit} threads in one node`,
    es: ({ limit }) => `más de ${limit} hilos en un nodo`,
  }),
  'descriptor-limit': entry<Texts<'limit'>>({
    en: ({ limit }) => `${limit} open files and connections in one process`,
    es: ({ limit }) => `${limit} archivos y conexiones abiertos en un proceso`,
  }),
  'exec-with-threads': entry({
    en: () => 'execve in a process with several threads',
    es: () => 'execve en un proceso con varios hilos',
  }),
  'computes-without-calls': entry<Texts<'seconds'>>({
    en: ({ seconds }) =>
      `a thread that computes for over ${seconds} s without a system call (look for a loop that never ends)`,
    es: ({ seconds }) =>
      `un hilo que calcula durante más de ${seconds} s sin una llamada al sistema (busca un bucle que nunca termina)`,
  }),
  'build-tool-in-node': entry<Texts<'program'>>({
    en: ({ program }) =>
      `running ${program} in a node (compile the program first, or in "build", and run the result)`,
    es: ({ program }) =>
      `ejecutar ${program} en un nodo (compila el programa antes, o en "build", y ejecuta el resultado)`,
  }),
  'compiles-at-start': entry<Texts<'command' | 'build' | 'executable'>>({
    en: ({ command, build, executable }) =>
      `"${command}", which compiles at every start (replace those words with ${executable}, and put "build": ${build} in submission.json or run that command first)`,
    es: ({ command, build, executable }) =>
      `"${command}", que compila en cada arranque (sustituye esas palabras por ${executable}, y pon "build": ${build} en submission.json o ejecuta antes esa orden)`,
  }),
  'hidden-file': entry<Texts<'path'>>({
    en: ({ path }) =>
      `a program that needs this machine's ${path} (a node has its own /tmp, /data, /proc and /sys: keep the program's files in its folder)`,
    es: ({ path }) =>
      `un programa que necesita ${path} de esta máquina (cada nodo tiene sus propios /tmp, /data, /proc y /sys: guarda los archivos del programa en su carpeta)`,
  }),
  'hidden-variable': entry<Texts<'name'>>({
    en: ({ name }) =>
      `a program that inherits the variable ${name} (start the command with env ${name}=VALUE)`,
    es: ({ name }) => `un programa que hereda la variable ${name} (empieza la orden con env ${name}=VALOR)`,
  }),
  'does-not-repeat': entry<Texts<'seed'>>({
    en: ({ seed }) => `a program whose runs do not repeat (two runs of seed ${seed} differed)`,
    es: ({ seed }) =>
      `un programa cuyas ejecuciones no se repiten (dos ejecuciones de la semilla ${seed} difirieron)`,
  }),
  'native-in-shared-folder': entry<Texts<'folder'>>({
    en: ({ folder }) => `a compiled program directly in ${folder} (move it to a folder of its own)`,
    es: ({ folder }) =>
      `un programa compilado que está directamente en ${folder} (muévelo a una carpeta propia)`,
  }),
  'native-needs-linux': entry<Texts<'processor'>>({
    en: ({ processor }) => `running executables without Linux on ${processor}`,
    es: ({ processor }) => `simular ejecutables sin Linux sobre ${processor}`,
  }),
  'native-needs-compiler': entry({
    en: () => 'running executables without a C compiler (apt-get install gcc libc6-dev)',
    es: () => 'simular ejecutables sin un compilador de C (apt-get install gcc libc6-dev)',
  }),
  'native-needs-headers': entry<Texts<'error'>>({
    en: ({ error }) => `running executables without the C headers of libc6-dev (${error})`,
    es: ({ error }) => `simular ejecutables sin las cabeceras de C de libc6-dev (${error})`,
  }),
  'native-needs-tracing': entry<Texts<'error'>>({
    en: ({ error }) =>
      `running executables without permission for ptrace, seccomp, personality and 4096 open files (${error})`,
    es: ({ error }) =>
      `simular ejecutables sin permiso para ptrace, seccomp, personality y 4096 archivos abiertos (${error})`,
  }),
  'native-needs-personality': entry({
    en: () =>
      'running executables where the call personality(ADDR_NO_RANDOMIZE) is forbidden (in Docker, allow personality(0x40000) in the seccomp profile, or pass --security-opt seccomp=unconfined)',
    es: () =>
      'simular ejecutables donde está prohibida la llamada personality(ADDR_NO_RANDOMIZE) (en Docker, permite personality(0x40000) en el perfil de seccomp, o usa --security-opt seccomp=unconfined)',
  }),
  'loops-without-waiting': entry<Texts<'seconds'>>({
    en: ({ seconds }) => `a while loop that computes for over ${seconds} s without waiting`,
    es: ({ seconds }) => `un bucle while que calcula durante más de ${seconds} s sin esperar`,
  }),
  'blocks-in-c': entry<Texts<'where'>>({
    en: ({ where }) => `a call that blocks in C code${where}`,
    es: ({ where }) => `una llamada que se bloquea en código C${where}`,
  }),
  'socket-in-c': entry<Texts<'where'>>({
    en: ({ where }) => `C code that opens a socket${where}`,
    es: ({ where }) => `código C que abre un socket${where}`,
  }),
  'grpc-streams': entry<Texts<'path'>>({
    en: ({ path }) => `gRPC streams (${path})`,
    es: ({ path }) => `streams de gRPC (${path})`,
  }),
  'grpc-interceptors': entry({
    en: () => 'gRPC interceptors',
    es: () => 'interceptores de gRPC',
  }),
  'grpc-tls': entry({
    en: () => 'gRPC over TLS (add_secure_port)',
    es: () => 'gRPC sobre TLS (add_secure_port)',
  }),
  'grpc-credentials': entry({
    en: () => 'gRPC credentials',
    es: () => 'credenciales de gRPC',
  }),
  'grpc-option': entry<Texts<'name'>>({
    en: ({ name }) => `the gRPC option ${name}`,
    es: ({ name }) => `la opción ${name} de gRPC`,
  }),
  'grpc-scheme': entry<Texts<'scheme'>>({
    en: ({ scheme }) => `gRPC targets that start with ${scheme}:`,
    es: ({ scheme }) => `destinos de gRPC que empiecen por ${scheme}:`,
  }),
  'grpc-addresses': entry({
    en: () => 'gRPC targets with several addresses',
    es: () => 'destinos de gRPC con varias direcciones',
  }),
  'grpc-xds': entry({
    en: () => "gRPC's xDS",
    es: () => 'xDS de gRPC',
  }),
  'grpc-with-gevent': entry({
    en: () => 'gRPC together with gevent',
    es: () => 'gRPC junto con gevent',
  }),
  'flask-reloader': entry({
    en: () => "a program that depends on Flask's reloader",
    es: () => 'un programa que dependa de la recarga automática de Flask',
  }),
  'gevent-timer': entry({
    en: () => "restarting a timer of gevent's loop",
    es: () => 'reiniciar un temporizador del bucle de gevent',
  }),
  'gevent-watchers': entry<Texts<'name'>>({
    en: ({ name }) => `gevent's ${name} watchers`,
    es: ({ name }) => `los observadores ${name} de gevent`,
  }),
  'gevent-loop': entry({
    en: () => "taking control of gevent's loop",
    es: () => 'tomar el control del bucle de gevent',
  }),
  'gevent-late-patch': entry({
    en: () => "gevent's patching of threads after one has started",
    es: () => 'que gevent parchee los hilos cuando ya ha arrancado alguno',
  }),
  'child-processes': entry({
    en: () => 'child processes',
    es: () => 'procesos hijos',
  }),
  'call-on-socket': entry<Texts<'name'>>({
    en: ({ name }) => `${name} on a socket or a pipe`,
    es: ({ name }) => `${name} sobre un socket o una tubería`,
  }),
  'dup-of-socket': entry({
    en: () => 'os.dup2 on a socket or a standard stream',
    es: () => 'os.dup2 sobre un socket o un flujo estándar',
  }),
  'other-sockets': entry({
    en: () => 'sockets other than TCP and UDP',
    es: () => 'sockets que no sean TCP o UDP',
  }),
  'lookup-port': entry<Texts<'port'>>({
    en: ({ port }) => `getaddrinfo with the port ${port}`,
    es: ({ port }) => `getaddrinfo con el puerto ${port}`,
  }),
  'long-timeout': entry({
    en: () => 'a timeout of more than 24 days',
    es: () => 'un tiempo de espera de más de 24 días',
  }),
  'short-socket-option': entry({
    en: () => 'a socket option of less than four bytes',
    es: () => 'una opción de socket de menos de cuatro bytes',
  }),
  'urgent-data': entry({
    en: () => 'urgent TCP data',
    es: () => 'datos urgentes de TCP',
  }),
  'ancillary-data': entry({
    en: () => 'ancillary data on a socket',
    es: () => 'datos auxiliares en un socket',
  }),
  'datagram-pair': entry({
    en: () => 'a pair of datagram sockets',
    es: () => 'un par de sockets de datagramas',
  }),
  'receive-timeout': entry({
    en: () => 'SO_RCVTIMEO (use settimeout)',
    es: () => 'SO_RCVTIMEO (usa settimeout)',
  }),
  'sockets-on-one-port': entry({
    en: () => 'two sockets on one port',
    es: () => 'dos sockets en un mismo puerto',
  }),
  'real-sockets': entry({
    en: () => 'real sockets',
    es: () => 'sockets reales',
  }),
  'real-lookups': entry({
    en: () => 'real name look-ups',
    es: () => 'la resolución real de nombres',
  }),
  'edge-triggered': entry({
    en: () => 'edge-triggered epoll',
    es: () => 'epoll por flanco (EPOLLET)',
  }),
  'named-pipes': entry({
    en: () => 'named pipes',
    es: () => 'tuberías con nombre',
  }),
  'cpu-timers': entry({
    en: () => 'timers of CPU time',
    es: () => 'temporizadores de tiempo de CPU',
  }),
  'random-device': entry<Texts<'path'>>({
    en: ({ path }) => `reading ${path} (use os.urandom)`,
    es: ({ path }) => `leer ${path} (usa os.urandom)`,
  }),
  'write-outside': entry<Texts<'path'>>({
    en: ({ path }) => `writing to ${path}, outside the program's folder and {dataDir}`,
    es: ({ path }) => `escribir en ${path}, fuera de la carpeta del programa y de {dataDir}`,
  }),
  'disk-fault-with': entry<Texts<'what'>>({
    en: ({ what }) => `the disk fault with ${what}`,
    es: ({ what }) => `el fallo disk con ${what}`,
  }),
  'sync-flags': entry({
    en: () => 'O_SYNC or RWF_SYNC',
    es: () => 'O_SYNC o RWF_SYNC',
  }),
  'sqlite-unsynced': entry({
    en: () => 'SQLite below synchronous=FULL, except on Linux',
    es: () => 'SQLite por debajo de synchronous=FULL, salvo en Linux',
  }),
  'too-many-threads': entry({
    en: () => 'more threads than this machine allows',
    es: () => 'más hilos de los que permite esta máquina',
  }),
  'thread-in-c': entry({
    en: () => 'C code that starts a thread',
    es: () => 'código C que arranca un hilo',
  }),
  'old-python': entry<Texts<'name'>>({
    en: ({ name }) => `${name} (it needs CPython 3.9 or newer)`,
    es: ({ name }) => `${name} (necesita CPython 3.9 o posterior)`,
  }),
  'open-device': entry<Texts<'path'>>({
    en: ({ path }) => `opening ${path}`,
    es: ({ path }) => `abrir ${path}`,
  }),
  'udp-multicast': entry({
    en: () => 'UDP multicast',
    es: () => 'multicast de UDP',
  }),
  'module-of-node': entry<Texts<'name' | 'version'>>({
    en: ({ name, version }) => `node:${name} of Node ${version}`,
    es: ({ name, version }) => `node:${name} de Node ${version}`,
  }),
  'fetch-scheme': entry<Texts<'scheme'>>({
    en: ({ scheme }) => `fetch of a ${scheme} URL`,
    es: ({ scheme }) => `fetch de una URL ${scheme}`,
  }),
  'dns-records': entry<Texts<'name'>>({
    en: ({ name }) => `DNS records of type ${name}`,
    es: ({ name }) => `registros DNS de tipo ${name}`,
  }),
  'not-in-isolation': entry<Texts<'error'>>({
    en: ({ error }) => `this program in isolation (${error})`,
    es: ({ error }) => `este programa en aislamiento (${error})`,
  }),
  'shared-memory': entry({
    en: () => 'shared memory',
    es: () => 'memoria compartida',
  }),
};
