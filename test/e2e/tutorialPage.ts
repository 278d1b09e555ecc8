/** The tutorial's chapters, and how a student applies their code blocks. */
import { readFileSync } from 'node:fs';

const page = readFileSync('harness/docs/tutorial.md', 'utf8');
export const [introduction = '', ...chapters] = page.split(/^## /m);

/** A fenced block, or the sentence that promises that the chapter's test now passes. */
export const stepPattern = /^```(\w*)\n([\s\S]*?)^```$|Run the test again\. It passes/gm;

/** Top-level statements: an unindented line, with the indented lines and closing bracket that follow it. */
function statementsIn(code: string): readonly string[] {
  return code.split(/^(?=[^\s}])/m);
}

function declaredName(statement: string): string | undefined {
  return /^(?:async function|function|const|def) (\w+)|^(\w+) = /.exec(statement)?.slice(1).join('');
}

/** The page's rule: add the block to the end, but replace functions and constants that already exist. */
export function applyBlock(program: string, block: string): string {
  const statements = [...statementsIn(program)];
  for (const statement of statementsIn(block)) {
    const name = declaredName(statement);
    const index = name === undefined ? -1 : statements.findIndex((old) => declaredName(old) === name);
    statements[index === -1 ? statements.length : index] = statement;
  }
  return statements.join('');
}

/** In Python, the same rule applies above the last line, which starts the server. */
export function applyPythonBlock(program: string, block: string): string {
  const lastLine = program.trimEnd().lastIndexOf('\n') + 1;
  return applyBlock(program.slice(0, lastLine), block) + program.slice(lastLine);
}
