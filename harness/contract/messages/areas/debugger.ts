/** `sim --debug`. */
import { entry, type Texts } from '../message.ts';

export const debuggerMessages = {
  'debug.needs-replay': entry({
    en: () => '--debug needs a stored run: find a failure with sim first, then add --replay runs/latest',
    es: () =>
      '--debug necesita una ejecución guardada: busca primero un fallo con sim, y luego añade --replay runs/latest',
  }),
  'debug.needs-one-run': entry<Texts<'path'>>({
    en: ({ path }) => `--debug plays one run, but ${path} is a folder of runs: give --replay one of them`,
    es: ({ path }) =>
      `--debug reproduce una sola ejecución, pero ${path} es una carpeta de ejecuciones: indica una de ellas en --replay`,
  }),
  'debug.omit': entry<Texts<'flag'>>({
    en: ({ flag }) => `--debug cannot be combined with ${flag}: omit one of them`,
    es: ({ flag }) => `--debug no se puede combinar con ${flag}: omite una de las dos opciones`,
  }),
  'debug.sandbox': entry({
    en: () => '--debug does not work in a sandbox. If you trust the program, omit --sandbox',
    es: () => '--debug no funciona en un entorno aislado. Si confías en el programa, omite --sandbox',
  }),
  'debug.stored-sandbox': entry({
    en: () =>
      'this run was isolated, as with --sandbox, and --debug cannot isolate it. If you trust the program, remove "isolation" from the run\'s scenario.json',
    es: () =>
      'esta ejecución estaba aislada, como con --sandbox, y --debug no puede aislarla. Si confías en el programa, quita "isolation" del scenario.json de la ejecución',
  }),
  'debug.no-node': entry<Texts<'name' | 'nodes'>>({
    en: ({ name, nodes }) => `this run has no node ${name}: give --debug one of ${nodes}`,
    es: ({ name, nodes }) => `esta ejecución no tiene el nodo ${name}: indica en --debug uno de ${nodes}`,
  }),
  'debug.reference-model': entry({
    en: () => "--debug is not offered for reference models. The run's report shows their messages and states",
    es: () =>
      '--debug no se ofrece para los modelos de referencia. El informe de la ejecución muestra sus mensajes y estados',
  }),
  'debug.not-offered': entry<Texts<'language'>>({
    en: ({ language }) =>
      `--debug is not offered for ${language}. Print what you need to stderr and replay without --debug: the run folder keeps the output of each node`,
    es: ({ language }) =>
      `--debug no se ofrece para ${language}. Escribe lo que necesites en stderr y reproduce sin --debug: la carpeta de la ejecución guarda la salida de cada nodo`,
  }),
  'debug.native-python': entry<Texts<'node'>>({
    en: ({ node }) =>
      `pdb is not offered here, because ${node} is simulated at its system calls (--native). Print what you need to stderr and replay without --debug: the run folder keeps the output of each node`,
    es: ({ node }) =>
      `aquí no se ofrece pdb, porque ${node} se simula en sus llamadas al sistema (--native). Escribe lo que necesites en stderr y reproduce sin --debug: la carpeta de la ejecución guarda la salida de cada nodo`,
  }),
  'debug.no-failure': entry({
    en: () =>
      'This scenario does not fail with the current code. Without --debug, a replay also tries other timings.',
    es: () =>
      'Este escenario no falla con el código actual. Sin --debug, la reproducción también prueba otros tiempos.',
  }),
  'debug.starts': entry<Texts<'node'>>({
    en: ({ node }) => `${node} starts`,
    es: ({ node }) => `${node} arranca`,
  }),
  'debug.restarts': entry<Texts<'node'>>({
    en: ({ node }) => `${node} starts again`,
    es: ({ node }) => `${node} vuelve a arrancar`,
  }),
  'debug.ended': entry<Texts<'node'>>({
    en: ({ node }) => `${node} has ended`,
    es: ({ node }) => `${node} ha terminado`,
  }),
  'debug.failure': entry<Texts<'explanation'>>({
    en: ({ explanation }) => `The run fails here. ${explanation}`,
    es: ({ explanation }) => `La ejecución falla aquí. ${explanation}`,
  }),
  'debug.in-handler': entry<Texts<'node'>>({
    en: ({ node }) =>
      `${node} is about to give the response that shows it. "w" lists the calls, and "u" selects the caller.`,
    es: ({ node }) =>
      `${node} va a dar la respuesta que lo muestra. "w" lista las llamadas y "u" selecciona la anterior.`,
  }),
  'debug.pdb-hint': entry({
    en: () =>
      'This is pdb. "b FILE:LINE" sets a breakpoint, "c" continues to it or to the failure, "h" lists the commands, and "q" quits.',
    es: () =>
      'Esto es pdb. "b ARCHIVO:LÍNEA" pone un punto de interrupción, "c" continúa hasta él o hasta el fallo, "h" lista las órdenes y "q" sale.',
  }),
  'debug.busy': entry<Texts<'node' | 'seconds'>>({
    en: ({ node, seconds }) => `${node} has computed for ${seconds} s without waiting`,
    es: ({ node, seconds }) => `${node} lleva ${seconds} s calculando sin esperar`,
  }),
  'debug.other-thread': entry<Texts<'node'>>({
    en: ({ node }) => `another thread or task of ${node} has reached a breakpoint, which ends the step`,
    es: ({ node }) => `otro hilo u otra tarea de ${node} llegó a un punto de interrupción, y el paso termina`,
  }),
  'debug.uncaught': entry<Texts<'node' | 'error'>>({
    en: ({ node, error }) => `${node} did not catch ${error}`,
    es: ({ node, error }) => `${node} no capturó ${error}`,
  }),
  'debug.no-process': entry<Texts<'node'>>({
    en: ({ node }) =>
      `${node} is down now, so there is nothing to inspect. Set a breakpoint to stop it earlier.`,
    es: ({ node }) =>
      `${node} está caído ahora, así que no hay nada que inspeccionar. Pon un punto de interrupción para detenerlo antes.`,
  }),
  'debug.left': entry({
    en: () => 'You left the debugger before the end of the run.',
    es: () => 'Saliste del depurador antes del final de la ejecución.',
  }),
  'debug.same-hash': entry<Texts<'hash'>>({
    en: ({ hash }) => `The run was the same as without the debugger (hash ${hash}).`,
    es: ({ hash }) => `La ejecución fue la misma que sin el depurador (hash ${hash}).`,
  }),
  'debug.other-hash': entry<Texts<'hash' | 'expected'>>({
    en: ({ hash, expected }) =>
      `The run changed under the debugger (hash ${hash} instead of ${expected}). Setting a variable or calling a function can cause that.`,
    es: ({ hash, expected }) =>
      `La ejecución cambió con el depurador (hash ${hash} en lugar de ${expected}). Puede deberse a asignar una variable o llamar a una función.`,
  }),
  'gdb.missing': entry<Texts<'program' | 'name'>>({
    en: ({ program, name }) => `--debug needs ${program} for a compiled program: apt-get install ${name}`,
    es: ({ program, name }) =>
      `--debug necesita ${program} para un programa compilado: apt-get install ${name}`,
  }),
  'gdb.ended-early': entry({
    en: () =>
      'gdb ended before it reached the node. Check that gdb starts by itself, and what ~/.gdbinit does',
    es: () =>
      'gdb terminó antes de conectarse al nodo. Compruebe que gdb arranca por sí solo, y qué hace ~/.gdbinit',
  }),
  'gdb.welcome': entry<Texts<'node'>>({
    en: ({ node }) => `${node} is stopped in gdb. Set breakpoints, or type continue to go to the failure.`,
    es: ({ node }) =>
      `${node} está detenido en gdb. Pon puntos de interrupción, o escriba continue para ir al fallo.`,
  }),
  'gdb.monitor': entry({
    en: () => "The only command is monitor time, which prints the report's time.",
    es: () => 'La única orden es monitor time, que muestra el tiempo del informe.',
  }),
  'gdb.exits': entry<Texts<'node'> & { readonly code: number }>({
    en: ({ node, code }) => `${node} is about to exit with code ${code}`,
    es: ({ node, code }) => `${node} está a punto de terminar con el código ${code}`,
  }),
  'gdb.down': entry<Texts<'node'>>({
    en: ({ node }) =>
      `${node} is down, so gdb cannot stop it here. Set an earlier breakpoint, or debug another node.`,
    es: ({ node }) =>
      `${node} está caído, así que gdb no puede detenerlo aquí. Pon antes un punto de interrupción, o depure otro nodo.`,
  }),
  'gdb.no-program': entry<Texts<'node'>>({
    en: ({ node }) =>
      `gdb did not start: ${node} ran only programs of the system, and none of them listened on a socket.`,
    es: ({ node }) =>
      `gdb no arrancó: ${node} solo ejecutó programas del sistema, y ninguno escuchó en un socket.`,
  }),
};
