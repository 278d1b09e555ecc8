/** Why a run cannot be planned or carried out. */
import { entry, type Texts } from '../message.ts';

export const planMessages = {
  partitions: entry({
    en: () => 'partitions',
    es: () => 'las particiones',
  }),
  'no-peer-placeholder': entry({
    en: () =>
      'its command has no peer placeholder ({peerPorts}, {peerUrls}, {peers}), so the links between its nodes cannot be controlled',
    es: () =>
      'su comando no recibe los otros nodos ({peerPorts}, {peerUrls}, {peers}), así que no se pueden controlar los enlaces entre ellos',
  }),
  'power-loss-needs': entry({
    en: () => 'power loss needs',
    es: () => 'un corte de energía requiere',
  }),
  'clocks-need': entry({
    en: () => 'shifting its clocks needs',
    es: () => 'desplazar sus relojes requiere',
  }),
  'use-netns': entry<Texts<'why'>>({
    en: ({ why }) => `${why}. Use --network netns instead`,
    es: ({ why }) => `${why}. Usa --network netns`,
  }),
  'poor-links': entry({
    en: () => 'slow and flaky links',
    es: () => 'los enlaces lentos e inestables',
  }),
  'needs-namespaces': entry<Texts<'faults'>>({
    en: ({ faults }) => `${faults} need network namespaces (--network netns)`,
    es: ({ faults }) => `${faults} requieren espacios de nombres de red (--network netns)`,
  }),
  'not-injectable': entry<Texts<'faults' | 'name' | 'why'>>({
    en: ({ faults, name, why }) => `${faults} cannot be injected into ${name}: ${why}`,
    es: ({ faults, name, why }) => `no se puede inyectar ${faults} en ${name}: ${why}`,
  }),
  'available-faults': entry<Texts<'problems' | 'faults'>>({
    en: ({ problems, faults }) => `${problems}. Available faults: ${faults}`,
    es: ({ problems, faults }) => `${problems}. Fallos disponibles: ${faults}`,
  }),
  'in-model': entry<Texts<'name'>>({
    en: ({ name }) => `in ${name}`,
    es: ({ name }) => `en ${name}`,
  }),
  'behind-proxies': entry({
    en: () => 'behind proxies',
    es: () => 'detrás de proxies',
  }),
  'test-needs-plain-quorums': entry({
    en: () =>
      'directed tests do not apply to regional levels or separately chosen quorums: omit --test to run random operations',
    es: () =>
      'las pruebas dirigidas no admiten niveles regionales ni quórums elegidos por separado: omite --test para ejecutar operaciones aleatorias',
  }),
  'under-these-options': entry({
    en: () => 'with these options',
    es: () => 'con estas opciones',
  }),
  'fixed-membership': entry<Texts<'faults' | 'where'>>({
    en: ({ faults, where }) => `${faults} cannot be injected: membership is fixed ${where}`,
    es: ({ faults, where }) => `no se puede inyectar ${faults}: los miembros son fijos ${where}`,
  }),
  'workload-not-run': entry<Texts<'model' | 'name' | 'why' | 'supported'>>({
    en: ({ model, name, why, supported }) =>
      `${model} does not run the workload ${name}: ${why}. It runs ${supported}`,
    es: ({ model, name, why, supported }) =>
      `${model} no ejecuta la carga de trabajo ${name}: ${why}. Ejecuta ${supported}`,
  }),
  'with-options': entry<Texts<'given'>>({
    en: ({ given }) => ` with ${given}`,
    es: ({ given }) => ` con ${given}`,
  }),
  'try-options': entry<Texts<'fixes'>>({
    en: ({ fixes }) => `. Try ${fixes}`,
    es: ({ fixes }) => `. Prueba con ${fixes}`,
  }),
  'workload-unsupported': entry<Texts<'name' | 'needs' | 'model' | 'options' | 'advice'>>({
    en: ({ name, needs, model, options, advice }) =>
      `the workload ${name} needs ${needs}, which ${model}${options} does not support${advice}`,
    es: ({ name, needs, model, options, advice }) =>
      `la carga de trabajo ${name} necesita ${needs}, que ${model}${options} no admite${advice}`,
  }),
  'workload-unsound': entry<Texts<'workload' | 'name' | 'unsound'>>({
    en: ({ workload, name, unsound }) =>
      `the workload ${workload} would give a wrong verdict for ${name}: ${unsound}`,
    es: ({ workload, name, unsound }) =>
      `la carga de trabajo ${workload} daría un veredicto erróneo para ${name}: ${unsound}`,
  }),
  'claim-uncheckable': entry<Texts<'name' | 'guarantees' | 'workload' | 'checkable'>>({
    en: ({ name, guarantees, workload, checkable }) =>
      `${name} with these options claims ${guarantees}, which the workload ${workload} cannot check; choose another workload, or a level that it can check: --guarantee ${checkable}`,
    es: ({ name, guarantees, workload, checkable }) =>
      `con estas opciones, ${name} declara ${guarantees}, que la carga de trabajo ${workload} no puede comprobar; elige otra carga, o un nivel que pueda comprobar: --guarantee ${checkable}`,
  }),
  'workloads-for-claim': entry<Texts<'problem' | 'names'>>({
    en: ({ problem, names }) => `${problem}; workloads that can check the claim: ${names}`,
    es: ({ problem, names }) => `${problem}; cargas de trabajo que pueden comprobar lo declarado: ${names}`,
  }),
  'needs-operations': entry<Texts<'needs' | 'name'>>({
    en: ({ needs, name }) => `it needs ${needs}, which ${name} does not support`,
    es: ({ needs, name }) => `necesita ${needs}, que ${name} no admite`,
  }),
  'checks-no-claim': entry<Texts<'name'>>({
    en: ({ name }) => `it cannot check anything that ${name} claims`,
    es: ({ name }) => `no puede comprobar nada de lo que declara ${name}`,
  }),
  'test-needs-nodes': entry<Texts<'name' | 'nodesMin' | 'nodes'>>({
    en: ({ name, nodesMin, nodes }) => `the directed test ${name} needs ${nodesMin} nodes, not ${nodes}`,
    es: ({ name, nodesMin, nodes }) => `la prueba dirigida ${name} necesita ${nodesMin} nodos, no ${nodes}`,
  }),
  'test-needs-option': entry<Texts<'name' | 'need' | 'pair'>>({
    en: ({ name, need, pair }) => `the directed test ${name} needs ${need}: omit --set ${pair}`,
    es: ({ name, need, pair }) => `la prueba dirigida ${name} necesita ${need}: omite --set ${pair}`,
  }),
  'cluster-size': entry<Texts<'name' | 'required' | 'requested'>>({
    en: ({ name, required, requested }) =>
      `with these options, ${name} needs a cluster size of ${required}, not ${requested}: omit --nodes`,
    es: ({ name, required, requested }) =>
      `con estas opciones, ${name} necesita un clúster de tamaño ${required}, no ${requested}: omite --nodes`,
  }),
  'proxy-bug': entry<Texts<'bug'>>({
    en: ({ bug }) => `${bug} is a proxy bug, but this cluster has no proxies: add --set proxy=on`,
    es: ({ bug }) => `${bug} es un error del proxy, pero este clúster no tiene proxies: añade --set proxy=on`,
  }),
  'moves-need-model': entry({
    en: () => 'only a reference model can replay the moves of a playground',
    es: () => 'solo un modelo de referencia puede reproducir las jugadas del playground',
  }),
  'playground-lacks-option': entry<Texts<'option'>>({
    en: ({ option }) => `the playground does not have the option ${option}`,
    es: ({ option }) => `el playground no tiene la opción ${option}`,
  }),
  'move-names-stranger': entry<Texts<'stranger' | 'nodes'>>({
    en: ({ stranger, nodes }) => `a move names ${stranger}, but the nodes are ${nodes}`,
    es: ({ stranger, nodes }) => `una jugada nombra a ${stranger}, pero los nodos son ${nodes}`,
  }),
  'aborted-early': entry({
    en: () => 'the run was aborted before it started',
    es: () => 'la ejecución se canceló antes de empezar',
  }),
  'exit-code': entry<Texts<'code'>>({
    en: ({ code }) => `exit code ${code}`,
    es: ({ code }) => `código de salida ${code}`,
  }),
  'killed-externally': entry<Texts<'exit'>>({
    en: ({ exit }) => `the run was killed externally (${exit}), and all its processes were stopped`,
    es: ({ exit }) => `la ejecución se terminó desde fuera (${exit}), y se detuvieron todos sus procesos`,
  }),
  'history-unwritable': entry<Texts<'error'>>({
    en: ({ error }) =>
      `${error}\nThe run ended there, and the history so far was checked. Free some space, or choose another folder with --out DIR.`,
    es: ({ error }) =>
      `${error}\nLa ejecución terminó ahí, y se comprobó el historial hasta ese momento. Libera espacio, o elige otra carpeta con --out DIR.`,
  }),
  'simulation-stopped': entry({
    en: () => 'the simulation was stopped',
    es: () => 'se detuvo la simulación',
  }),
  'fixed-nodes': entry<Texts<'nodes' | 'name' | 'described'>>({
    en: ({ nodes, name, described }) =>
      `--nodes ${nodes} cannot be used with ${name}: its submission.json describes exactly ${described} nodes`,
    es: ({ nodes, name, described }) =>
      `${name} no admite --nodes ${nodes}: su submission.json describe exactamente ${described} nodos`,
  }),
  'option-assumed': entry<Texts<'pair' | 'name' | 'option'>>({
    en: ({ pair, name, option }) =>
      `--set ${pair} is not passed to ${name}, whose manifest has no {option.${option}}. The verdict assumes that it already works that way`,
    es: ({ pair, name, option }) =>
      `--set ${pair} no se pasa a ${name}, cuyo manifiesto no tiene {option.${option}}. El veredicto supone que ya funciona así`,
  }),
  'adapter-unsupported': entry<Texts<'name'>>({
    en: ({ name }) => `${name} uses a client adapter, which only jepsen, grade and bench support`,
    es: ({ name }) => `${name} usa un adaptador de cliente, que solo admiten jepsen, grade y bench`,
  }),
  'needs-netns': entry<Texts<'reason'>>({
    en: ({ reason }) => `this submission needs --network netns, because ${reason}`,
    es: ({ reason }) => `esta entrega necesita --network netns, porque ${reason}`,
  }),
  'sets-hosts': entry({
    en: () => 'it sets "hosts"',
    es: () => 'define "hosts"',
  }),
  'sets-peer-port': entry({
    en: () => 'it sets "peerPort"',
    es: () => 'define "peerPort"',
  }),
  'same-port': entry({
    en: () => 'several nodes use the same port',
    es: () => 'varios nodos usan el mismo puerto',
  }),
  'low-port': entry({
    en: () => 'it uses a port below 1024',
    es: () => 'usa un puerto inferior a 1024',
  }),
  'derived-ports': entry<Texts<'sign' | 'offset'>>({
    en: ({ sign, offset }) =>
      `this submission needs --network netns: every node also listens on {port} ${sign} ${offset}, and no node reached another. Without namespaces, the address of a peer leads to one port only`,
    es: ({ sign, offset }) =>
      `esta entrega necesita --network netns: cada nodo escucha también en {port} ${sign} ${offset}, y ningún nodo llegó a otro. Sin espacios de nombres, la dirección de un nodo lleva a un solo puerto`,
  }),
  'sandbox-refuses-adapter': entry<Texts<'client'>>({
    en: ({ client }) =>
      `--sandbox does not load an adapter supplied by the submission (${client}), because that code would run outside the sandbox. Pass a manifest that you trust with --manifest FILE`,
    es: ({ client }) =>
      `--sandbox no carga un adaptador indicado por la entrega (${client}), porque ese código se ejecutaría fuera del aislamiento. Pasa un manifiesto de confianza con --manifest FILE`,
  }),
  'grading-refuses-adapter': entry<Texts<'client'>>({
    en: ({ client }) =>
      `grading does not load an adapter supplied by the submission (${client}), because that code would run inside the grader. Only the rubric can supply "client"`,
    es: ({ client }) =>
      `la evaluación no carga un adaptador indicado por la entrega (${client}), porque se ejecutaría dentro del evaluador. Solo la rúbrica puede definir "client"`,
  }),
  'protocol.untrusted': entry({
    en: () =>
      'the sandbox and grading take no "protocol" from the submission itself. Put it into a rubric, a description, or your own --manifest',
    es: () =>
      'el aislamiento y la evaluación no aceptan el "protocol" de la propia entrega. Ponlo en una rúbrica, en una descripción o en tu propio --manifest',
  }),
  'protocol.with-client': entry({
    en: () => '"protocol" and "client" both make the requests. Remove one',
    es: () => 'tanto "protocol" como "client" hacen las solicitudes. Quita uno',
  }),
  'or-else': entry({
    en: () => ', or ',
    es: () => ', o ',
  }),
  'netns-unavailable': entry<Texts<'sandbox' | 'why'>>({
    en: ({ sandbox, why }) => `--network netns${sandbox} is unavailable: ${why}`,
    es: ({ sandbox, why }) => `--network netns${sandbox} no está disponible: ${why}`,
  }),
};
