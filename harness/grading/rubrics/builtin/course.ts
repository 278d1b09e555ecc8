/** The rubric for a whole course: one program for each unit, found by its folder name or its model. */
import { textIn, type Rubric, type RubricItem } from '../../../contract/grading.ts';
import { rulesFor } from '../../trials/plan.ts';

/** `units` are by the name of their program. They weigh the same, and together as much as one of them alone. */
export function courseOf(units: ReadonlyMap<string, Rubric>): Rubric {
  const programs = [...units].map(
    ([program, unit]) =>
      [
        program,
        { title: unit.title, ...rulesFor(unit, {}), ...(unit.conditions && { conditions: unit.conditions }) },
      ] as const,
  );
  return {
    version: 1,
    title: { en: 'Consistency models', es: 'Modelos de consistencia' },
    programs: Object.fromEntries(programs),
    runtime: 'auto',
    items: [...units].flatMap(([program, unit]) =>
      unit.items.map((item) => courseItem(item, program, unit, units.size)),
    ),
  };
}

function courseItem(item: RubricItem, program: string, unit: Rubric, unitCount: number): RubricItem {
  const idInCourse = (id: string): string => `${program}-${id}`;
  const titleIn = (language: string): string =>
    `${textIn(unit.title, language)} · ${textIn(item.title, language)}`;
  return {
    ...item,
    id: idInCourse(item.id),
    title: { en: titleIn('en'), es: titleIn('es') },
    points: item.points / unitCount,
    program,
    ...(item.requires && { requires: item.requires.map(idInCourse) }),
  };
}
