/** Why a program could not be built or started, and what to try. */
import { entry, type Texts } from '../message.ts';

export const startupMessages = {
  hint: entry<Texts<'hint'>>({
    en: ({ hint }) => `hint: ${hint}`,
    es: ({ hint }) => `pista: ${hint}`,
  }),
  command: entry<Texts<'command'>>({
    en: ({ command }) => `command: ${command}`,
    es: ({ command }) => `comando: ${command}`,
  }),
  'in-folder': entry<Texts<'folder'>>({
    en: ({ folder }) => `in: ${folder}`,
    es: ({ folder }) => `en: ${folder}`,
  }),
  'no-output': entry({
    en: () => '(nothing)',
    es: () => '(nada)',
  }),
  'cannot-spawn': entry<Texts<'node' | 'error'>>({
    en: ({ node, error }) => `node ${node} could not be started: ${error}`,
    es: ({ node, error }) => `no se pudo arrancar el nodo ${node}: ${error}`,
  }),
  'node-failed': entry<Texts<'node' | 'what'>>({
    en: ({ node, what }) => `node ${node} ${what}`,
    es: ({ node, what }) => `el nodo ${node} ${what}`,
  }),
  'last-output': entry<Texts<'file'>>({
    en: ({ file }) => `last lines of output (${file}):`,
    es: ({ file }) => `últimas líneas de la salida (${file}):`,
  }),
  'port-not-given': entry({
    en: () => 'the program is never given its port: add {port} to "run", "env" or "stdin"',
    es: () => 'el programa nunca recibe su puerto: añade {port} a "run", "env" o "stdin"',
  }),
  'startup-messages': entry({
    en: () => 'init (or topology, if the workload sends it)',
    es: () => 'init (o topology, si la carga de trabajo lo envía)',
  }),
  'was-interrupted': entry({
    en: () => 'was interrupted',
    es: () => 'se interrumpió',
  }),
  'ended-at-once': entry<Texts<'what'>>({
    en: ({ what }) => `${what} right after it started`,
    es: ({ what }) => `${what} justo después de arrancar`,
  }),
  'no-handshake': entry<Texts<'messages' | 'ms'>>({
    en: ({ messages, ms }) => `did not respond to ${messages} within ${ms} ms`,
    es: ({ messages, ms }) => `no respondió a ${messages} en ${ms} ms`,
  }),
  'ended-before-handshake': entry<Texts<'what' | 'messages'>>({
    en: ({ what, messages }) => `${what} before responding to ${messages}`,
    es: ({ what, messages }) => `${what} antes de responder a ${messages}`,
  }),
  'ended-before-listening': entry<Texts<'what' | 'host' | 'port'>>({
    en: ({ what, host, port }) => `${what} before it listened on ${host}:${port}`,
    es: ({ what, host, port }) => `${what} antes de escuchar en ${host}:${port}`,
  }),
  'not-listening': entry<Texts<'host' | 'port' | 'ms'>>({
    en: ({ host, port, ms }) => `did not listen on ${host}:${port} within ${ms} ms`,
    es: ({ host, port, ms }) => `no empezó a escuchar en ${host}:${port} en ${ms} ms`,
  }),
  'other-port': entry<Texts<'listensOn' | 'host' | 'port'>>({
    en: ({ listensOn, host, port }) => `listens on port ${listensOn} instead of ${host}:${port}`,
    es: ({ listensOn, host, port }) => `escucha en el puerto ${listensOn} en lugar de ${host}:${port}`,
  }),
  'empty-command': entry({
    en: () => 'the command is empty; name a program',
    es: () => 'el comando está vacío; indica un programa',
  }),
  'too-many-open-files': entry({
    en: () => 'too many open files: raise the limit with ulimit -n',
    es: () => 'demasiados archivos abiertos: aumenta el límite con ulimit -n',
  }),
  'too-many-processes': entry({
    en: () => 'too many processes: stop some, or raise the limit with ulimit -u',
    es: () => 'demasiados procesos: detén algunos, o aumenta el límite con ulimit -u',
  }),
  'program-is-folder': entry<Texts<'program'>>({
    en: ({ program }) => `${program} is a folder; give the path of the program inside it`,
    es: ({ program }) => `${program} es una carpeta; indica la ruta del programa que contiene`,
  }),
  'no-file': entry<Texts<'file'>>({
    en: ({ file }) => `there is no file ${file}`,
    es: ({ file }) => `no existe el archivo ${file}`,
  }),
  'not-on-path': entry<Texts<'program'>>({
    en: ({ program }) => `is '${program}' installed and on the PATH?`,
    es: ({ program }) => `¿está '${program}' instalado y en el PATH?`,
  }),
  'make-executable': entry<Texts<'program'>>({
    en: ({ program }) => `make it executable: chmod +x ${program}`,
    es: ({ program }) => `hazlo ejecutable: chmod +x ${program}`,
  }),
  'check-interpreter': entry({
    en: () => 'check that the interpreter in its #! line is installed',
    es: () => 'comprueba que el intérprete de su línea #! está instalado',
  }),
  'npm-install': entry<Texts<'name'>>({
    en: ({ name }) =>
      `the package '${name}' is not installed: run npm install in the program's folder, or set "build" to ["npm", "install"]`,
    es: ({ name }) =>
      `el paquete '${name}' no está instalado: ejecuta npm install en la carpeta del programa, o pon en "build" ["npm", "install"]`,
  }),
  'pip-install': entry<Texts<'name'>>({
    en: ({ name }) => `the module '${name}' is not installed for this Python: install its package with pip`,
    es: ({ name }) => `el módulo '${name}' no está instalado para este Python: instala su paquete con pip`,
  }),
  'line-endings': entry<Texts<'name'>>({
    en: ({ name }) =>
      `the script has Windows line endings: convert them to LF, or start "run" with "${name}"`,
    es: ({ name }) =>
      `el script tiene finales de línea de Windows: conviértelos a LF, o empieza "run" con "${name}"`,
  }),
  'class-uncompiled': entry<Texts<'name'>>({
    en: ({ name }) =>
      `the class ${name} has not been compiled: set "build", for example to ["javac", "${name}.java"]`,
    es: ({ name }) =>
      `la clase ${name} no está compilada: pon en "build", por ejemplo, ["javac", "${name}.java"]`,
  }),
  'check-file-name': entry<Texts<'name'>>({
    en: ({ name }) => `${name} does not exist in the working directory: check the file name in "run"`,
    es: ({ name }) => `${name} no existe en el directorio de trabajo: revisa el nombre del archivo en "run"`,
  }),
  'suspect-faketime': entry({
    en: () =>
      'clock faults preload libfaketime, and some programs hang or crash with it: try again without the clock fault',
    es: () =>
      'los fallos de reloj precargan libfaketime, y algunos programas se bloquean o caen con ella: vuelve a probar sin el fallo clock',
  }),
  'stay-in-foreground': entry({
    en: () =>
      'the command must stay in the foreground until it is stopped; do not start the server in the background',
    es: () =>
      'el comando debe seguir en primer plano hasta que se lo detenga; no arranques el servidor en segundo plano',
  }),
  'run-in-shell': entry({
    en: () => 'run the command above in a shell to reproduce the failure',
    es: () => 'ejecuta el comando de arriba en una terminal para reproducir el fallo',
  }),
  'flush-stdout': entry({
    en: () =>
      'the program is running but silent: check that it reads stdin line by line, ends each message with a newline and flushes stdout',
    es: () =>
      'el programa se ejecuta, pero no responde: comprueba que lee stdin línea a línea, termina cada mensaje con un salto de línea y vacía el búfer de stdout',
  }),
  'other-address': entry<Texts<'port' | 'host'>>({
    en: ({ port, host }) => `the program listens on port ${port}, but on another address: bind to ${host}`,
    es: ({ port, host }) => `el programa escucha en el puerto ${port}, pero en otra dirección: usa ${host}`,
  }),
  'use-given-port': entry<Texts<'listensOn'>>({
    en: ({ listensOn }) =>
      `the program must use the port that it is given in its arguments, environment or stdin, not ${listensOn}`,
    es: ({ listensOn }) =>
      `el programa debe usar el puerto que recibe en sus argumentos, su entorno o stdin, no el ${listensOn}`,
  }),
  'bind-port': entry<Texts<'host'>>({
    en: ({ host }) =>
      `the program is running but not listening: check that it binds the given TCP port (clients cannot use UDP) on ${host}. If it starts slowly, raise "readySeconds"`,
    es: ({ host }) =>
      `el programa se ejecuta, pero no escucha: comprueba que abre el puerto TCP indicado (los clientes no pueden usar UDP) en ${host}. Si tarda en arrancar, aumenta "readySeconds"`,
  }),
  'time-wait': entry<Texts<'port'>>({
    en: ({ port }) =>
      `port ${port} is blocked by the node's own old connections (TIME_WAIT, up to a minute).`,
    es: ({ port }) =>
      `el puerto ${port} está bloqueado por conexiones anteriores del propio nodo (TIME_WAIT, hasta un minuto).`,
  }),
  'reuse-address': entry({
    en: () => 'Set SO_REUSEADDR before binding, so that the node can restart immediately:',
    es: () => 'Activa SO_REUSEADDR antes de bind para que el nodo pueda reiniciarse de inmediato:',
  }),
  'reuse-in-socketserver': entry({
    en: () => 'with socketserver: allow_reuse_address = True in the server class',
    es: () => 'con socketserver: allow_reuse_address = True en la clase del servidor',
  }),
  'reused-by-default': entry({
    en: () => 'Node.js, Go and most web frameworks set it by default',
    es: () => 'Node.js, Go y casi todos los frameworks lo activan por defecto',
  }),
  'port-taken': entry<Texts<'port'>>({
    en: ({ port }) => `port ${port} is taken by another program; stop that program, or choose other ports`,
    es: ({ port }) =>
      `el puerto ${port} está ocupado por otro programa; detén ese programa o elige otros puertos`,
  }),
  'additional-port': entry<Texts<'port'>>({
    en: ({ port }) =>
      `the node reported an address in use, but its own port ${port} is free. Check whether all nodes try to bind the same additional port`,
    es: ({ port }) =>
      `el nodo informó de una dirección en uso, pero su puerto ${port} está libre. Comprueba si todos los nodos intentan abrir el mismo puerto adicional`,
  }),
  'node-port-taken': entry<Texts<'port' | 'node'>>({
    en: ({ port, node }) =>
      `port ${port} of ${node} is taken by another program; stop that program, or choose other ports`,
    es: ({ port, node }) =>
      `el puerto ${port} de ${node} está ocupado por otro programa; detén ese programa o elige otros puertos`,
  }),
  'interrupted-starting': entry({
    en: () => 'interrupted while nodes were starting',
    es: () => 'se interrumpió mientras los nodos arrancaban',
  }),
  'choose-base-port': entry({
    en: () => 'stop that program, choose another --base-port, or omit --base-port to use free ports',
    es: () => 'detén ese programa, elige otro --base-port, u omite --base-port para usar puertos libres',
  }),
  'ports-are-fixed': entry({
    en: () => 'stop that program, because the ports of these nodes are fixed',
    es: () => 'detén ese programa, porque los puertos de estos nodos son fijos',
  }),
  'fixed-port-taken': entry<Texts<'port' | 'node' | 'choice'>>({
    en: ({ port, node, choice }) => `port ${port} of ${node} is taken by another program; ${choice}`,
    es: ({ port, node, choice }) => `el puerto ${port} de ${node} está ocupado por otro programa; ${choice}`,
  }),
  'cannot-run': entry<Texts<'command' | 'error'>>({
    en: ({ command, error }) => `${command} could not be started: ${error}`,
    es: ({ command, error }) => `no se pudo arrancar ${command}: ${error}`,
  }),
  'build-failed': entry<Texts<'name' | 'what'>>({
    en: ({ name, what }) => `the build of ${name} ${what}`,
    es: ({ name, what }) => `la compilación de ${name} ${what}`,
  }),
  'build-timed-out': entry<Texts<'minutes'>>({
    en: ({ minutes }) => `timed out after ${minutes} minutes`,
    es: ({ minutes }) => `superó el límite de ${minutes} minutos`,
  }),
  'copy-failed': entry<Texts<'error'>>({
    en: ({ error }) => `the submission could not be copied: ${error}`,
    es: ({ error }) => `no se pudo copiar la entrega: ${error}`,
  }),
  'too-large-to-copy': entry<Texts<'root' | 'filesMax'>>({
    en: ({ root, filesMax }) =>
      `${root} is too large to copy for every node (over ${filesMax} files or 2 GiB); put submission.json in a folder that contains only the program`,
    es: ({ root, filesMax }) =>
      `${root} es demasiado grande para copiarla a cada nodo (más de ${filesMax} archivos o 2 GiB); pon submission.json en una carpeta que contenga solo el programa`,
  }),
  'setup-failed': entry<Texts<'name' | 'seconds' | 'errors'>>({
    en: ({ name, seconds, errors }) => `the setup of ${name} did not succeed within ${seconds} s:${errors}`,
    es: ({ name, seconds, errors }) => `la preparación de ${name} no tuvo éxito en ${seconds} s:${errors}`,
  }),
  'slow-responses': entry({
    en: () => 'If the nodes normally take this long to respond, raise timeoutMs',
    es: () => 'Si es normal que los nodos tarden tanto en responder, aumenta timeoutMs',
  }),
  'see-logs': entry({
    en: () => 'See the logs under nodes/ in the run folder',
    es: () => 'Consulta los logs en nodes/, dentro de la carpeta de la ejecución',
  }),
  'cluster-not-formed': entry<Texts<'name' | 'seconds' | 'nodes'>>({
    en: ({ name, seconds, nodes }) =>
      `the ${name} cluster did not form within ${seconds} s: ${nodes} never became ready`,
    es: ({ name, seconds, nodes }) =>
      `el clúster de ${name} no se formó en ${seconds} s; nodos que nunca estuvieron listos: ${nodes}`,
  }),
  'slow-hook': entry<Texts<'error'>>({
    en: ({ error }) => `${error}. If it normally takes this long, raise readySeconds`,
    es: ({ error }) => `${error}. Si es normal que tarde tanto, aumenta readySeconds`,
  }),
  'hook-interrupted': entry<Texts<'origin'>>({
    en: ({ origin }) => `interrupted while waiting for your ${origin}`,
    es: ({ origin }) => `se interrumpió mientras se esperaba a tu ${origin}`,
  }),
  'hook-overdue': entry<Texts<'origin' | 'time'>>({
    en: ({ origin, time }) => `your ${origin} did not finish within ${time}`,
    es: ({ origin, time }) => `tu ${origin} no terminó en ${time}`,
  }),
  'stayed-down': entry<Texts<'nodes' | 'kept'>>({
    en: ({ nodes, kept }) => `${nodes} did not come back up. ${kept}`,
    es: ({ nodes, kept }) => `no se logró volver a arrancar ${nodes}. ${kept}`,
  }),
  'command-failed': entry<Texts<'command' | 'node' | 'output'>>({
    en: ({ command, node, output }) => `${command} failed on ${node}:\n${output}`,
    es: ({ command, node, output }) => `${command} falló en ${node}:\n${output}`,
  }),
  'data-kept': entry<Texts<'folder'>>({
    en: ({ folder }) => `The nodes' data was kept in ${folder}`,
    es: ({ folder }) => `Los datos de los nodos se conservaron en ${folder}`,
  }),
  'install-packages': entry({
    en: () => 'hint: install the packages first, or add a "build" command to submission.json',
    es: () => 'pista: instala primero los paquetes, o añade un comando "build" a submission.json',
  }),
  'does-not-compile': entry({
    en: () => 'the program does not compile:',
    es: () => 'el programa no compila:',
  }),
  'interpreter-failed': entry<Texts<'interpreter' | 'error'>>({
    en: ({ interpreter, error }) => `${interpreter} did not start: ${error}`,
    es: ({ interpreter, error }) => `${interpreter} no arrancó: ${error}`,
  }),
};
