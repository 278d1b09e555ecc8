/** What the simulator refuses, gives up on, or notes about a campaign. */
import { entry, type Texts } from '../message.ts';

export const simulatorMessages = {
  'core-threw': entry<Texts<'node' | 'why'>>({
    en: ({ node, why }) => `the core of ${node} threw ${why}`,
    es: ({ node, why }) => `el núcleo de ${node} lanzó ${why}`,
  }),
  'memory-grew': entry<Texts<'limit' | 'node' | 'hint'>>({
    en: ({ limit, node, hint }) => `memory grew without bound ${limit}; ${node} ran last. ${hint}`,
    es: ({ limit, node, hint }) =>
      `la memoria creció sin límite ${limit}; el último en ejecutarse fue ${node}. ${hint}`,
  }),
  'memory-limit': entry<Texts<'limit'>>({
    en: ({ limit }) => `(the limit is ${limit} GiB)`,
    es: ({ limit }) => `(el máximo es ${limit} GiB)`,
  }),
  'find-growth': entry({
    en: () => 'Look for a loop or a retry that keeps adding to a collection',
    es: () => 'Busca un bucle o un reintento que no deje de añadir elementos a una colección',
  }),
  'memory-unbounded': entry<Texts<'limit' | 'hint'>>({
    en: ({ limit, hint }) => `used memory without bound ${limit}. ${hint}`,
    es: ({ limit, hint }) => `usó memoria sin límite ${limit}. ${hint}`,
  }),
  'event-loop-blocked': entry<Texts<'seconds'>>({
    en: ({ seconds }) =>
      `ran for ${seconds} s without returning to the event loop. Look for a loop that waits for a message or a timer without await`,
    es: ({ seconds }) =>
      `se ejecutó durante ${seconds} s sin volver al bucle de eventos. Busca un bucle que espere un mensaje o un temporizador sin await`,
  }),
  'listen-on-port': entry({
    en: () => 'listen on its port',
    es: () => 'escuchar en su puerto',
  }),
  'bound-elsewhere': entry<Texts<'host'>>({
    en: ({ host }) => `a node could not be reached because it listens only on ${host}. Listen on 0.0.0.0`,
    es: ({ host }) => `no se pudo llegar a un nodo porque solo escucha en ${host}. Escucha en 0.0.0.0`,
  }),
  'restart-without-reuse': entry({
    en: () =>
      'a restarted node bound its port without SO_REUSEADDR. On real processes, its old connections block that port for up to a minute',
    es: () =>
      'un nodo reiniciado abrió su puerto sin SO_REUSEADDR. Con procesos reales, sus conexiones anteriores lo bloquean hasta un minuto',
  }),
  'restarted-before-test': entry<Texts<'how'>>({
    en: ({ how }) => `before the test, a node was restarted because it ${how}`,
    es: ({ how }) => `antes de la prueba se reinició un nodo porque ${how}`,
  }),
  'respond-to-init': entry({
    en: () => 'respond to init',
    es: () => 'responder a init',
  }),
  'disk-with-shared-folder': entry({
    en: () => 'the disk fault with a shared folder',
    es: () => 'el fallo disk con una carpeta compartida',
  }),
  'too-many-events': entry<Texts<'count'>>({
    en: ({ count }) =>
      `stopped after ${count} events. Look for a timer or a retry that repeats without a delay`,
    es: ({ count }) =>
      `se detuvo tras ${count} eventos. Busca un temporizador o un reintento que se repita sin pausa`,
  }),
  'guest-not-ready': entry<Texts<'node' | 'readiness' | 'seconds'>>({
    en: ({ node, readiness, seconds }) => `${node} did not ${readiness} within ${seconds} s`,
    es: ({ node, readiness, seconds }) => `${node} no llegó a ${readiness} en ${seconds} s`,
  }),
  'adapter-changes-files': entry({
    en: () => "an adapter that changes a node's files",
    es: () => 'un adaptador que modifica los archivos de un nodo',
  }),
  'other-language': entry<Texts<'program' | 'names'>>({
    en: ({ program, names }) => `${program} (it runs only ${names})`,
    es: ({ program, names }) => `${program} (solo ejecuta ${names})`,
  }),
  javascript: entry({
    en: () => 'JavaScript and TypeScript for Node',
    es: () => 'JavaScript y TypeScript para Node',
  }),
  'message-loop': entry<Texts<'limit'>>({
    en: ({ limit }) => `a message loop: more than ${limit} messages in one second, most of them like`,
    es: ({ limit }) => `un bucle de mensajes: más de ${limit} mensajes en un segundo, la mayoría como`,
  }),
  'find-message-loop': entry({
    en: () =>
      'Look for nodes that reply to replies, forward messages that they have already seen, or retry without a delay',
    es: () =>
      'Busca nodos que respondan a las respuestas, reenvíen mensajes que ya han visto o reintenten sin pausa',
  }),
  'request-storm': entry<Texts<'count' | 'example'>>({
    en: ({ count, example }) =>
      `a storm of requests: the nodes exchanged ${count} messages within one second${example}. Look for a loop that sends without a pause, or a node that forwards what it has already seen`,
    es: ({ count, example }) =>
      `una avalancha de solicitudes: los nodos intercambiaron ${count} mensajes en un segundo${example}. Busca un bucle que envíe sin pausa, o un nodo que reenvíe lo que ya ha visto`,
  }),
  'lasting-storm': entry<Texts<'count' | 'seconds' | 'outcome' | 'example'>>({
    en: ({ count, seconds, outcome, example }) =>
      `a storm of requests: the nodes exchanged ${count} messages within ${seconds} s${example}${outcome}. Look for a loop that sends without a pause, or a timer that keeps firing`,
    es: ({ count, seconds, outcome, example }) =>
      `una avalancha de solicitudes: los nodos intercambiaron ${count} mensajes en ${seconds} s${example}${outcome}. Busca un bucle que envíe sin pausa, o un temporizador que no deje de dispararse`,
  }),
  'storm-without-success': entry({
    en: () => ", while no client's operation succeeded",
    es: () => ', sin que ninguna operación de un cliente tuviera éxito',
  }),
  'storm-without-faults': entry<Texts<'storm'>>({
    en: ({ storm }) => `a run without faults ended in ${storm}`,
    es: ({ storm }) => `una ejecución sin fallos terminó en ${storm}`,
  }),
  'stopped-at-storm': entry({
    en: () => 'stopped early, since storms take long to simulate; --seeds 1 runs any one seed',
    es: () =>
      'se detuvo antes de tiempo, porque las avalanchas tardan en simularse; --seeds 1 ejecuta una semilla cualquiera',
  }),
  'storm-example': entry<Texts<'request'>>({
    en: ({ request }) => `, such as ${request}`,
    es: ({ request }) => `, como ${request}`,
  }),
  'connection-storm': entry<Texts<'count'>>({
    en: ({ count }) =>
      `a storm of requests: ${count} connections between nodes failed within one second. Look for retries without a pause`,
    es: ({ count }) =>
      `una avalancha de solicitudes: fallaron ${count} conexiones entre nodos en un segundo. Busca reintentos sin pausa`,
  }),
  'thread-storm': entry<Texts<'node' | 'limit'>>({
    en: ({ node, limit }) =>
      `a storm of threads: ${node} had more than ${limit} at once. Look for threads that never end, or messages and timers that each cause several more`,
    es: ({ node, limit }) =>
      `una avalancha de hilos: ${node} tuvo más de ${limit} a la vez. Busca hilos que nunca terminen, o mensajes y temporizadores que provoquen varios más cada uno`,
  }),
  'sockets-in-maelstrom': entry({
    en: () => 'sockets in a Maelstrom program',
    es: () => 'sockets en un programa de Maelstrom',
  }),
  'host-ended': entry({
    en: () => 'a program that ends the process that simulates it',
    es: () => 'un programa que termina el proceso que lo simula',
  }),
  'host-garbled': entry({
    en: () => 'a program that floods or garbles the messages of the process that simulates it',
    es: () => 'un programa que satura o corrompe los mensajes del proceso que lo simula',
  }),
  'host-not-started': entry<Texts<'error'>>({
    en: ({ error }) => `the process for an isolated program did not start: ${error}`,
    es: ({ error }) => `no arrancó el proceso para un programa aislado: ${error}`,
  }),
  'host-over-limit': entry<Texts<'exceeded'>>({
    en: ({ exceeded }) => `a program that was stopped for ${exceeded}`,
    es: ({ exceeded }) => `un programa que se detuvo por ${exceeded}`,
  }),
  'sandboxed-in-shared-folder': entry<Texts<'folder'>>({
    en: ({ folder }) => `a sandboxed program directly in ${folder} (move it to a folder of its own)`,
    es: ({ folder }) =>
      `un programa aislado que está directamente en ${folder} (muévelo a una carpeta propia)`,
  }),
  'sandboxed-link': entry<Texts<'link'>>({
    en: ({ link }) => `a sandboxed program that links to a file outside its folder (${link})`,
    es: ({ link }) => `un programa aislado con un enlace a un archivo fuera de su carpeta (${link})`,
  }),
  'native-blind-spots': entry({
    en: () =>
      'threads were switched mainly at system calls, so a race between two calls, such as on an unlocked map, may go unseen: also use jepsen or a race detector',
    es: () =>
      'los hilos se alternaron sobre todo en las llamadas al sistema, así que puede no verse una carrera entre dos llamadas, como la de un mapa sin cerrojo: usa también jepsen o un detector de carreras',
  }),
  'file-without-pauses': entry<Texts<'file'>>({
    en: ({ file }) =>
      `${file} was built as it is, since pauses could not be added to it: a race there is seldom seen`,
    es: ({ file }) =>
      `${file} se compiló tal cual, porque no se le pudieron añadir pausas: una carrera ahí rara vez se ve`,
  }),
  'not-simulated': entry<Texts<'feature' | 'command'>>({
    en: ({ feature, command }) =>
      `sim does not support ${feature}. Test the program as real processes:\n  ${command}`,
    es: ({ feature, command }) =>
      `sim no admite ${feature}. Prueba el programa con procesos reales:\n  ${command}`,
  }),
  'other-node': entry<Texts<'version'>>({
    en: ({ version }) => `the rubric's Node.js ${version}`,
    es: ({ version }) => `el Node.js ${version} de la rúbrica`,
  }),
  'fell-back': entry<Texts<'feature'>>({
    en: ({ feature }) =>
      `fell back to simulating system calls (--native), which is slower and names no source lines, because of ${feature}`,
    es: ({ feature }) =>
      `se pasó a simular las llamadas al sistema (--native), que es más lento y no indica líneas del código, a causa de ${feature}`,
  }),
  'stopped-at-refusal': entry<Texts<'seed' | 'feature'>>({
    en: ({ seed, feature }) => `stopped at seed ${seed}, which needs --native because of ${feature}`,
    es: ({ seed, feature }) => `se detuvo en la semilla ${seed}, que necesita --native a causa de ${feature}`,
  }),
  'refused-twice': entry<Texts<'feature' | 'second' | 'command'>>({
    en: ({ feature, second, command }) =>
      `sim does not support ${feature}, and its fallback, --native, does not support ${second}. Test the program as real processes:\n  ${command}`,
    es: ({ feature, second, command }) =>
      `sim no admite ${feature}, y su alternativa, --native, no admite ${second}. Prueba el programa con procesos reales:\n  ${command}`,
  }),
  'fallback-failed': entry<Texts<'feature' | 'problem' | 'command'>>({
    en: ({ feature, problem, command }) =>
      `sim does not support ${feature}, and the program did not work in its fallback, --native:\n  ${problem}\nTest the program as real processes:\n  ${command}`,
    es: ({ feature, problem, command }) =>
      `sim no admite ${feature}, y el programa no funcionó en su alternativa, --native:\n  ${problem}\nPrueba el programa con procesos reales:\n  ${command}`,
  }),
  'shards-need-native': entry<Texts<'shards' | 'why'>>({
    en: ({ shards, why }) => `run ${shards} again with --native: one shard ${why}`,
    es: ({ shards, why }) => `vuelve a ejecutar ${shards} con --native: en una de las partes ${why}`,
  }),
  'native-needs-program': entry({
    en: () => '--native applies only to a program that a command starts: omit it',
    es: () => '--native solo se aplica a un programa que se arranca con un comando: omítelo',
  }),
  'seed-of-other-release': entry<{ given: string; running: string }>({
    en: ({ given, running }) =>
      `--profile ${given} does not name this release, ${running}, so the run may differ from the one that you saw. To keep a failure across releases, replay its folder with --replay`,
    es: ({ given, running }) =>
      `--profile ${given} no nombra esta versión, la ${running}, así que la ejecución puede diferir de la que viste. Para conservar un fallo entre versiones, repite su carpeta con --replay`,
  }),
  'scenario-of-other-release': entry<{ stored: string; running: string }>({
    en: ({ stored, running }) =>
      `Ordeal ${stored} stored this scenario, and its run differs in ${running}: the simulator or the program has changed`,
    es: ({ stored, running }) =>
      `Ordeal ${stored} guardó este escenario, y su ejecución es distinta en la versión ${running}: ha cambiado el simulador o el programa`,
  }),
  'scenario-of-unknown-release': entry({
    en: () =>
      'this scenario does not name the release that stored it, so its run may differ from the stored one',
    es: () =>
      'este escenario no indica qué versión lo guardó, así que su ejecución puede diferir de la guardada',
  }),
  'directed-needs-test': entry({
    en: () => 'the profile directed applies only to a directed test: add --test NAME',
    es: () => 'el perfil directed solo se aplica a una prueba dirigida: añade --test NOMBRE',
  }),
  'not-simulatable': entry<Texts<'name'>>({
    en: ({ name }) => `${name} cannot be simulated`,
    es: ({ name }) => `${name} no se puede simular`,
  }),
  nondeterminism: entry<Texts<'kind' | 'explanation'>>({
    en: ({ kind, explanation }) =>
      `two runs of this seed differed, so it cannot be replayed: the program depends on something that is not simulated\nThe first run failed (${kind}): ${explanation}`,
    es: ({ kind, explanation }) =>
      `dos ejecuciones de esta semilla difirieron, así que no se puede reproducir: el programa depende de algo que no se simula\nLa primera ejecución falló (${kind}): ${explanation}`,
  }),
  'failure-unrepeated': entry({
    en: () =>
      'a failing run did not repeat, so the program depends on something that is not simulated. The failure did happen, but it is not shrunk, and its command may not show it again',
    es: () =>
      'una ejecución fallida no se repitió, así que el programa depende de algo que no se simula. El fallo ocurrió, pero no se reduce, y puede que su comando no vuelva a mostrarlo',
  }),
  'seed-vacuous': entry<Texts<'seed' | 'why'>>({
    en: ({ seed, why }) => `seed ${seed} had nothing to check: ${why}`,
    es: ({ seed, why }) => `la semilla ${seed} no tenía nada que comprobar: ${why}`,
  }),
  'stopped-answering': entry<{ node: string; count: number; first: string; before: string | null }>({
    en: ({ node, count, first, before }) =>
      `${node} answered none of its last ${count} requests in time. The first of them was ${first}.` +
      (before === null ? '' : ` Its last success was ${before}.`),
    es: ({ node, count, first, before }) =>
      `${node} no respondió a tiempo a ninguna de sus últimas ${count} peticiones. La primera fue ${first}.` +
      (before === null ? '' : ` Su último éxito fue ${before}.`),
  }),
  'simulated-home': entry<Texts<'folder'>>({
    en: ({ folder }) =>
      `a simulated node's HOME is its own folder ${folder}, which has none of your files. Let the program create the folders that it needs`,
    es: ({ folder }) =>
      `el HOME de un nodo simulado es su propia carpeta ${folder}, que no tiene ninguno de tus archivos. Haz que el programa cree las carpetas que necesita`,
  }),
  'seed-not-stored': entry<Texts<'seed'>>({
    en: ({ seed }) => `seed ${seed} was not stored`,
    es: ({ seed }) => `no se guardó la semilla ${seed}`,
  }),
  'seed-not-shrunk': entry<Texts<'seed'>>({
    en: ({ seed }) => `seed ${seed} was not shrunk`,
    es: ({ seed }) => `no se redujo la semilla ${seed}`,
  }),
  'crash-frame': entry<Texts<'frame'>>({
    en: ({ frame }) => `at ${frame}`,
    es: ({ frame }) => `en ${frame}`,
  }),
  'crash-without-lines': entry({
    en: () => 'For source lines, build that code with -g, or install its debug symbols.',
    es: () => 'Para ver las líneas, compila ese código con -g o instala sus símbolos de depuración.',
  }),
  'crash-gdb-missing': entry({
    en: () => 'For its stack, install gdb (apt-get install gdb) and replay the run.',
    es: () => 'Para ver su pila, instala gdb (apt-get install gdb) y repite la ejecución.',
  }),
  'crash-gdb-failed': entry({
    en: () => 'gdb could not read its stack. Replay the run with --debug to inspect it.',
    es: () => 'gdb no pudo leer su pila. Repite la ejecución con --debug para examinarla.',
  }),
  'unshrunk-kept': entry({
    en: () => 'the unshrunk run was not removed',
    es: () => 'no se eliminó la ejecución sin reducir',
  }),
  'failure-not-repeated': entry({
    en: () => 'its scenario does not repeat the failure',
    es: () => 'su escenario no repite el fallo',
  }),
  'stopped-at-failure': entry<Texts<'done' | 'seeds'>>({
    en: ({ done, seeds }) => `stopped at the first failure, after ${done} of ${seeds} seeds`,
    es: ({ done, seeds }) => `se detuvo en el primer fallo, tras ${done} de ${seeds} semillas`,
  }),
  'fail-fast-needs-campaign': entry({
    en: () => '--fail-fast applies only to a campaign of random seeds: omit it with --test and --replay',
    es: () =>
      '--fail-fast solo se aplica a una campaña de semillas aleatorias: omítelo con --test y --replay',
  }),
  'budget-needs-campaign': entry({
    en: () =>
      '--budget applies only to a whole campaign of random seeds: omit it with --test, --replay and --shard. To share a search among machines, give each its own --seed',
    es: () =>
      '--budget solo se aplica a una campaña entera de semillas aleatorias: omítelo con --test, --replay y --shard. Para repartir una búsqueda entre máquinas, da a cada una su propia --seed',
  }),
  'stopped-within-budget': entry<{ count: number }>({
    en: ({ count }) =>
      `stopped before the budget was used up, after ${count === 1 ? 'a failure' : `${count} failures`}`,
    es: ({ count }) =>
      `se detuvo antes de agotar el tiempo, tras ${count === 1 ? 'un fallo' : `${count} fallos`}`,
  }),
  'expectation-unmet': entry<Texts<'test' | 'seed' | 'what'>>({
    en: ({ test, seed, what }) =>
      `--test ${test} --seed ${seed} fails, but on an expectation that the program's claim does not state: ${what}`,
    es: ({ test, seed, what }) =>
      `--test ${test} --seed ${seed} falla, pero por una expectativa que el programa no declara: ${what}`,
  }),
  'size-skipped': entry<Texts<'nodes' | 'why'>>({
    en: ({ nodes, why }) =>
      `no seed ran on ${nodes} nodes, where the program does not work even without faults (--nodes ${nodes} shows it): ${why}`,
    es: ({ nodes, why }) =>
      `ninguna semilla usó ${nodes} nodos, con los que el programa no funciona ni siquiera sin fallos (--nodes ${nodes} lo muestra): ${why}`,
  }),
  'size-unstated': entry({
    en: () =>
      'a seed may have 4 or 5 nodes, because the program takes a list of peers and submission.json states no size. If it is meant only for three, add "nodes": 3',
    es: () =>
      'una semilla puede tener 4 o 5 nodos, porque el programa recibe una lista de pares y submission.json no indica un tamaño. Si solo está pensado para tres, añade "nodes": 3',
  }),
  'graded-on-other-size': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `This seed had ${nodes} nodes, because the rubric states no "nodes".`,
    es: ({ nodes }) => `Esta semilla tuvo ${nodes} nodos, porque la rúbrica no indica "nodes".`,
  }),
  'enough-failures': entry<Texts<'failures' | 'seeds'>>({
    en: ({ failures, seeds }) => `stopped after ${failures} failures; --seeds ${seeds} runs every seed`,
    es: ({ failures, seeds }) =>
      `se detuvo tras ${failures} fallos; --seeds ${seeds} ejecuta todas las semillas`,
  }),
  'enough-suspects': entry<Texts<'count' | 'seeds'>>({
    en: ({ count, seeds }) =>
      `stopped after ${count} seeds that failed or seemed to stall; --seeds ${seeds} runs every seed`,
    es: ({ count, seeds }) =>
      `se detuvo tras ${count} semillas que fallaron o parecieron estancarse; --seeds ${seeds} ejecuta todas las semillas`,
  }),
  'seemed-to-stall': entry({
    en: () => 'it seemed to stall. An earlier seed has proved such a stall, so this one was not waited out',
    es: () =>
      'pareció estancarse. Una semilla anterior ya demostró un estancamiento así, de modo que no se esperó hasta el límite',
  }),
  'seed-under-way': entry<Texts<'seed' | 'seconds' | 'doing'>>({
    en: ({ seed, seconds, doing }) => `seed ${seed}, at ${seconds} virtual s: ${doing}`,
    es: ({ seed, seconds, doing }) => `semilla ${seed}, a los ${seconds} s virtuales: ${doing}`,
  }),
  'seed-interrupted': entry<Texts<'status'>>({
    en: ({ status }) => `interrupted in ${status}`,
    es: ({ status }) => `se interrumpió la ${status}`,
  }),
  'plays-seed': entry({
    en: () => 'running its operations and faults',
    es: () => 'ejecutando sus operaciones y fallos',
  }),
  'awaits-write': entry<Texts<'group'>>({
    en: ({ group }) => `waiting for ${group} to accept a write`,
    es: ({ group }) => `esperando a que ${group} acepte una escritura`,
  }),
  'awaits-catch-up': entry<Texts<'node'>>({
    en: ({ node }) => `waiting for ${node} to catch up`,
    es: ({ node }) => `esperando a que ${node} se ponga al día`,
  }),
  'awaits-recovery': entry({
    en: () => 'waiting for the cluster to recover',
    es: () => 'esperando a que el clúster se recupere',
  }),
  'awaits-final-reads': entry({
    en: () => 'waiting for the final reads',
    es: () => 'esperando las lecturas finales',
  }),
  'run-not-stored': entry({
    en: () => 'the run was not stored',
    es: () => 'no se guardó la ejecución',
  }),
  'replay-stopped': entry({
    en: () => 'the replay was stopped before all its runs had ended',
    es: () => 'la reproducción se detuvo antes de que terminaran todas sus ejecuciones',
  }),
  'session-unfinished': entry({
    en: () => 'the session was saved before its final reads, so divergence and lost writes may not show',
    es: () =>
      'la sesión se guardó antes de sus lecturas finales, así que pueden no verse la divergencia ni las escrituras perdidas',
  }),
};
