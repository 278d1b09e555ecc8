/** What `grade calibrate` needs, and why it leaves something out. */
import { entry, type Texts } from '../message.ts';

export const calibrationMessages = {
  'calibrate.needs-rubric': entry({
    en: () => 'calibrate needs --model or --rubric',
    es: () => 'calibrate necesita --model o --rubric',
  }),
  'calibrate.needs-model': entry<Texts<'rubric'>>({
    en: ({ rubric }) => `${rubric} does not name a single model. Choose one with --model`,
    es: ({ rubric }) => `${rubric} no nombra un único modelo. Elige uno con --model`,
  }),
  'calibrate.two-references': entry<Texts<'path'>>({
    en: ({ path }) => `both ${path} and --reference name the correct program: omit one`,
    es: ({ path }) => `tanto ${path} como --reference indican el programa correcto: quita uno`,
  }),
  'calibrate.needs-solutions': entry({
    en: () =>
      "this is the students' package of Ordeal, which lacks the solutions and mistakes that calibrate grades. Install the whole package",
    es: () =>
      'este es el paquete de Ordeal para estudiantes, que no trae las soluciones ni los errores que califica calibrate. Instala el paquete completo',
  }),
  'calibrate.needs-unit': entry({
    en: () => "--mutants changes a unit's solution. Give --rubric the name or the folder of a unit",
    es: () =>
      '--mutants modifica la solución de una unidad. Indica en --rubric el nombre o la carpeta de una unidad',
  }),
  'calibrate.needs-mutants': entry<Texts<'flag'>>({
    en: ({ flag }) => `${flag} applies only to a sample. Add --mutants 20, or omit it`,
    es: ({ flag }) => `${flag} solo se aplica a una muestra. Añade --mutants 20, o quítalo`,
  }),
  'calibrate.only-mutants': entry<Texts<'given'>>({
    en: ({ given }) => `--mutants grades only the unit's solution and its mutants: omit ${given}`,
    es: ({ given }) => `--mutants solo califica la solución de la unidad y sus mutantes: quita ${given}`,
  }),
  'calibrate.only-pairs': entry<Texts<'given'>>({
    en: ({ given }) => `--pairs grades only the unit's known mistakes: omit ${given}`,
    es: ({ given }) => `--pairs solo califica los errores conocidos de la unidad: quita ${given}`,
  }),
  'calibrate.no-pairs': entry({
    en: () =>
      '--pairs needs a unit, as in --rubric g-counter. Its mistakes.yaml must have two mistakes that lose different items and edit different lines',
    es: () =>
      '--pairs necesita una unidad, como en --rubric g-counter. Su mistakes.yaml debe tener dos errores que pierdan criterios distintos y cambien líneas distintas',
  }),
  'calibrate.no-mutants': entry<Texts<'unit'>>({
    en: ({ unit }) =>
      `there is nothing to change: the solution of ${unit} has no Python code that its starter lacks`,
    es: ({ unit }) =>
      `no hay nada que modificar: la solución de ${unit} no tiene código Python que falte en su código inicial`,
  }),
  'calibrate.solution-loses': entry<Texts<'report'>>({
    en: ({ report }) =>
      `the unchanged solution does not earn every point, so its mutants would show nothing. See ${report}`,
    es: ({ report }) =>
      `la solución sin cambios no obtiene todos los puntos, así que sus mutantes no demostrarían nada. Consulta ${report}`,
  }),
  'calibrate.stopped-at-loss': entry({
    en: () => 'grading stopped at the first lost point',
    es: () => 'la evaluación se detuvo en el primer punto perdido',
  }),
  'calibrate.correct-run': entry<Texts<'number'>>({
    en: ({ number }) => `correct program, run ${number}`,
    es: ({ number }) => `programa correcto, ejecución ${number}`,
  }),
  'calibrate.lacks': entry<Texts<'packages'>>({
    en: ({ packages }) => `this machine lacks ${packages}`,
    es: ({ packages }) => `en esta máquina falta instalar ${packages}`,
  }),
  'calibrate.needs-sandbox': entry({
    en: () => 'it needs the sandbox',
    es: () => 'necesita el aislamiento',
  }),
  'calibrate.counts-passes': entry({
    en: () => 'counts the passes of tests that are left out',
    es: () => 'cuenta los éxitos de pruebas que se omiten',
  }),
  'calibrate.option': entry<Texts<'option'>>({
    en: ({ option }) => `sets ${option}, which the styles do not implement`,
    es: ({ option }) => `fija ${option}, que los estilos no implementan`,
  }),
  'calibrate.few-nodes': entry<Texts<'nodes'>>({
    en: ({ nodes }) => `has fewer than ${nodes} nodes`,
    es: ({ nodes }) => `tiene menos de ${nodes} nodos`,
  }),
  'calibrate.guarantee': entry<Texts<'guarantee'>>({
    en: ({ guarantee }) => `checks the ${guarantee} guarantee, which the styles do not claim`,
    es: ({ guarantee }) => `comprueba la garantía ${guarantee}, que los estilos no prometen`,
  }),
  'calibrate.workload': entry<Texts<'workload'>>({
    en: ({ workload }) => `runs the ${workload} workload, for which the styles were not written`,
    es: ({ workload }) => `usa la carga ${workload}, para la que no se escribieron los estilos`,
  }),
  'calibrate.fault': entry<Texts<'fault'>>({
    en: ({ fault }) => `injects the ${fault} fault, which the styles do not claim to survive`,
    es: ({ fault }) => `provoca el fallo ${fault}, que los estilos no prometen tolerar`,
  }),
};
