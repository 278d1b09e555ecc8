/** Spanish for the messages that the harness stores in English and that grade reports show. */
import type { Catalog } from './catalog.ts';
import { filesEs } from './filesEs.ts';
import { diagramsEs } from './diagramsEs.ts';
import { invariantsEs } from './invariantsEs.ts';
import { programsEs } from './programsEs.ts';

/** Why a verdict is unknown. In results, the name of the checker precedes the reason. */
const verdicts: Catalog = [
  ['{c}: <a>, so nothing is proved', '{c}: <a>, así que no se demuestra nada'],
  ['there are no operations', 'no hay operaciones'],
  ['no read returned a value', 'ninguna lectura devolvió un valor'],
  ['{c}: nothing to check: <a>', '{c}: nada que comprobar: <a>'],
  ['nothing to check: <a>', 'nada que comprobar: <a>'],
  ['the history has no operations', 'el historial no tiene operaciones'],
  ['nothing was read', 'no se leyó nada'],
  ['nothing was sold', 'no se vendió nada'],
  ['nothing was enqueued', 'no se encoló nada'],
  ['no balances were read', 'no se leyó ningún saldo'],
  ['no lock was acquired', 'no se adquirió ningún bloqueo'],
  ['no response named a leader', 'ninguna respuesta nombró a un líder'],
  ['no read returned an added element', 'ninguna lectura devolvió un elemento añadido'],
  [
    'no key was read after both its last update and the last fault',
    'no se leyó ninguna clave después de su última actualización y del último fallo',
  ],
  [
    '{c}: nothing to compare: no key was read at two nodes after its last update and the last fault',
    '{c}: nada que comparar: no se leyó ninguna clave en dos nodos después de su última actualización y del último fallo',
  ],
  [
    'too little to check: no <a> ever succeeded',
    'datos insuficientes: ninguna operación de estos tipos tuvo éxito: <a>',
  ],
  ['{a} ({1} failed, {2} unknown), <b>', '{a} ({1} fallidas, {2} desconocidas), <b>'],
  ['{a} ({1} failed, {2} unknown) {c} <b>', '{a} ({1} fallidas, {2} desconocidas), <b>'],
  ['{a} ({1} failed, {2} unknown)', '{a} ({1} fallidas, {2} desconocidas)'],
  ['{c}: the check ran out of budget{a}', '{c}: se agotó el presupuesto de cálculo de la comprobación'],
  [
    '{c}: the value read through the proxy changed so close to the end of the run that it may not have settled',
    '{c}: el valor leído a través del proxy cambió tan cerca del final de la ejecución que puede no haberse estabilizado',
  ],
  [
    '{c}: the search reached its memory limit{a}',
    '{c}: la búsqueda alcanzó su límite de memoria, así que más tiempo no ayudará',
  ],
  ['{c}: unknown, with no reason given', '{c}: resultado desconocido, sin motivo indicado'],
  [
    '{a}: the final reads returned {b} and {c}, but the replicas may still be converging: not every node was read again after a value last changed',
    '{a}: las lecturas finales devolvieron {b} y {c}, pero las réplicas aún podrían estar convergiendo: no se volvió a leer en todos los nodos tras el último cambio',
  ],
  [
    '{a}: the final reads returned {b} and {c}, but the replicas may still be converging: there were too few rounds of final reads to tell',
    '{a}: las lecturas finales devolvieron {b} y {c}, pero hubo muy pocas rondas de lectura para descartar que las réplicas sigan convergiendo',
  ],
  [
    '{a}: the final reads returned {b} and {c}, but {1} updates with unknown outcomes could explain the difference',
    '{a}: las lecturas finales devolvieron {b} y {c}, lo que aún podría deberse a {1} actualizaciones con resultado desconocido',
  ],
  [
    '{c}: {a} did not respond to the final reads, so data stored there could not be checked',
    '{c}: no hubo respuesta de {a} a las lecturas finales, así que no se pudieron comprobar sus datos',
  ],
  [
    '{c}: acknowledged writes cannot be read back: all final reads of {a} failed, although other keys could be read',
    '{c}: no se pueden leer escrituras confirmadas: fallaron todas las lecturas finales de {a}, aunque otras claves sí se pudieron leer',
  ],
  [
    '{c}: all final reads of {a} failed, so it is unknown whether acknowledged writes survived',
    '{c}: fallaron todas las lecturas finales de {a}, así que no se sabe si las escrituras confirmadas se conservaron',
  ],
  [
    '{c}: the test is inconclusive: <a> got no response',
    '{c}: la prueba no es concluyente: <a> no obtuvo respuesta',
  ],
  [
    '{c}: the test is inconclusive: <a> had an unknown outcome (<b>)',
    '{c}: la prueba no es concluyente: <a> tuvo un resultado desconocido (<b>)',
  ],
  [
    '{c}: the test is inconclusive: <a> was rejected (<b>)',
    '{c}: la prueba no es concluyente: se rechazó <a> (<b>)',
  ],
  ['{c}: <a> got no response, <b>', '{c}: <a> no obtuvo respuesta, <b>'],
  ['{c}: <a> was rejected (<b>), <d>', '{c}: se rechazó <a> (<b>), <d>'],
  ['{c}: <a> had an unknown outcome (<b>), <d>', '{c}: <a> tuvo un resultado desconocido (<b>), <d>'],
  ['although <a>', 'aunque <a>'],
  ['a majority of nodes was up and connected', 'una mayoría de los nodos estaba activa y conectada'],
  ['all nodes were up again', 'todos los nodos volvían a estar activos'],
  ['a replica should respond on its own', 'una réplica debe responder por sí sola'],
  ['read of {a} at {b} (process {1}, {c})', 'la lectura de {a} en {b} (cliente {1})'],
  ['write {a} on {b} at {c} (process {1}, {d})', 'la escritura de {a} en {b}, enviada a {c} (cliente {1})'],
  ['{a} on {b} at {c} (process {1}, {d})', 'la operación {a} sobre {b}, enviada a {c} (cliente {1})'],
  ['{a} at {b} (process {1}, {c})', 'la operación {a}, enviada a {b} (cliente {1})'],
  [
    'no guarantee is claimed, so none was checked',
    'no se declara ninguna garantía, así que no se comprobó ninguna',
  ],
];

/** Submissions and runs that cannot be graded. */
const grading: Catalog = [
  ['the run timed out', 'la prueba superó el tiempo límite'],
  ['no operation succeeded', 'ninguna operación tuvo éxito'],
  [
    'grading does not load an adapter supplied by the submission ({a}), because that code would run inside the grader. Only the rubric can supply "client"',
    'la evaluación no carga un adaptador indicado por la entrega ({a}), porque se ejecutaría dentro del evaluador. Solo la rúbrica puede definir "client"',
  ],
  [
    'only the rubric can set "sharedFolder", because nodes that share their files cannot be partitioned',
    'solo la rúbrica puede definir "sharedFolder", porque los nodos que comparten archivos no se pueden particionar',
  ],
  ['cannot unpack the archive: {a}', 'no se puede descomprimir el archivo: {a}'],
  [
    'unsupported archive format. Submit a .zip, .tar or .tar.gz file',
    'formato no admitido. Entrega un archivo .zip, .tar o .tar.gz',
  ],
  [
    'the archive exceeds {1} files or 2 GiB. Submit only the folder of your program',
    'el archivo comprimido supera los {1} archivos o los 2 GiB. Entrega solo la carpeta de tu programa',
  ],
  ['the submission has more than {1} files', 'la entrega tiene más de {1} archivos'],
  ['{a} is not a valid symbolic link', '{a} no es un enlace simbólico válido'],
  [
    '{a} links to {b}, outside the submission. Submit the file itself',
    '{a} es un enlace a {b}, fuera de la entrega. Incluye el archivo en lugar del enlace',
  ],
  [
    'the {a} program is missing: expected a folder named {b}, or a submission.json with {c}',
    'falta el programa {a}: se esperaba una carpeta llamada {b} o un submission.json con {c}',
  ],
  ['bubblewrap, network namespaces', 'bubblewrap, con una red propia para cada nodo'],
  ['none', 'ninguno'],
  ['the submission could not be copied: {a}', 'no se pudo copiar la entrega: {a}'],
  [
    '{a} is too large to copy for every node (over {b} files or 2 GiB); put submission.json in a folder that contains only the program',
    '{a} es demasiado grande para copiarla a cada nodo (más de {b} archivos o 2 GiB); pon submission.json en una carpeta que contenga solo el programa',
  ],
  ['a simulated run had no verdict: <a>', 'una ejecución simulada no tuvo veredicto: <a>'],
  ['only seeds without a fault had enough to check', 'solo las semillas sin fallos dieron datos suficientes'],
  [
    'no seed injected {a}: the runs ended too early, or the targets did not exist',
    'ninguna semilla inyectó {a}: las ejecuciones terminaron demasiado pronto, o sus objetivos no existían',
  ],
  [
    'no fault was injected: the system does not claim to survive {a}, or has too few nodes',
    'no se inyectó ningún fallo: el sistema no afirma tolerar {a}, o tiene muy pocos nodos',
  ],
  [
    '{a} cannot be injected into {b}: <c>. Available faults: {d}',
    'no se puede inyectar {a} en {b}: <c>. Fallos disponibles: {d}',
  ],
  ['power loss needs {a}', 'un corte de energía requiere {a}'],
  ['{a} stopped responding, and did not recover', '{a} dejó de responder y no se recuperó'],
  ['shifting its clocks needs {a}', 'desplazar sus relojes requiere {a}'],
  [
    'its command has no peer placeholder ({a}), so the links between its nodes cannot be controlled. Use --network netns instead',
    'su comando no recibe los otros nodos ({a}), así que no se pueden controlar los enlaces entre ellos. Usa --network netns',
  ],
  [
    'its command has no peer placeholder ({a}), so the links between its nodes cannot be controlled',
    'su comando no recibe los otros nodos ({a}), así que no se pueden controlar los enlaces entre ellos',
  ],
  [
    '--nodes {1} cannot be used with {a}: its submission.json describes exactly {2} nodes',
    '{a} no admite --nodes {1}: su submission.json describe exactamente {2} nodos',
  ],
  [
    'the workload {a} needs {b}, which {c} does not support',
    'la carga de trabajo {a} necesita {b}, que {c} no admite',
  ],
];

export const catalogEs: Catalog = [
  ...verdicts,
  ...grading,
  ...programsEs,
  ...filesEs,
  ...diagramsEs,
  ...invariantsEs,
];
