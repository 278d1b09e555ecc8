/** A JavaScript module that the harness calls into, such as a client adapter. Like a program, it sees only the virtual machine. */
import { NotApplied, Rejected } from '../../../contract/definiteErrors.ts';
import type { Guest, Machine } from '../machine.ts';
import { bundle, exportsModule } from './bundle.ts';
import { Environment } from './environment.ts';
import { withPackages } from './packageFiles.ts';

export interface LibraryGuest extends Guest {
  /** The module's default export, once `run` has evaluated it. */
  readonly exported: Promise<unknown>;
}

/** Throws Unsupported, or ProgramError if the module does not compile. */
export async function loadLibrary(file: string): Promise<(machine: Machine) => LibraryGuest> {
  const { script, probed, packages } = await bundle(file, { isLibrary: true });
  return (machine) => {
    const environment = new Environment(withPackages(machine, packages), probed);
    let run = (): void => undefined;
    const exported = new Promise((resolve, reject) => {
      const provided: Readonly<Record<string, unknown>> = {
        ordeal: { NotApplied, Rejected },
        [exportsModule]: resolve,
      };
      run = () => {
        const main = script.runInContext(environment.realm.global) as (
          require: (name: string) => unknown,
        ) => Promise<void>;
        main((name) => provided[name] ?? environment.require(name)).catch(reject);
      };
    });
    return {
      exported,
      run,
      input: () => undefined,
      terminate: () => false,
      entering: () => environment.enter(),
      ended: () => environment.release(),
      // As in a real run, an error in a driver's background work does not end the run.
      uncaught: () => undefined,
    };
  };
}
