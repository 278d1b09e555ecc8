/** Why an item of a grading is withheld. */

/**
 * What has to be remedied before a withheld item can be graded.
 * - `missing`: the machine lacks the package, library or command `name`;
 * - `toolchain`: the program may need the newer version `name` of its language;
 * - `rename`: the sandbox refused a rename between two of its mounts;
 * - `disk`, `folder`: the folder `name` was full, or programs could not be written or run in it;
 * - `limit`, `network`, `sandbox`, `overload`: the machine ran out of something else, could not download, could not
 *   isolate the program, or was too busy;
 * - `disturbance`: Ordeal was suspended, or a process was lost, which the program may have caused;
 * - `machine`: any other error of the machine;
 * - `build`: the build failed, and nothing shows whose fault that is;
 * - `grant`: the program needs what the rubric does not grant. The line `name` would grant it;
 * - `undeclared`: the rubric asks for a proxy or the nodes' state, and submission.json does not say where that is;
 * - `search`: the search of the item's promises could not be completed;
 * - `link`: the submission links into another;
 * - `path`: the rubric names the path `name`, which the nodes cannot reach;
 * - `function`: the teacher's function `name` threw something other than a failed assertion, or did not end;
 * - `crash`: a node crashed in a generated run, which left a promise unchecked, or the simulator may be the cause;
 * - `assumed`: a violation rests on an assumption that neither the manifest nor the rubric states;
 * - `unserved`: the program did not serve a request that the directed test `name` needs, but does not demand.
 */
export interface Cause {
  readonly kind:
    | 'missing'
    | 'import'
    | 'toolchain'
    | 'rename'
    | 'disk'
    | 'folder'
    | 'limit'
    | 'network'
    | 'sandbox'
    | 'overload'
    | 'disturbance'
    | 'machine'
    | 'build'
    | 'adapter'
    | 'description'
    | 'grant'
    | 'undeclared'
    | 'search'
    | 'link'
    | 'path'
    | 'overlay'
    | 'function'
    | 'storm'
    | 'crash'
    | 'assumed'
    | 'unserved';
  readonly name?: string;
  /** For a storm in a search: all its other runs were played, and together they hold. */
  readonly isRare?: true;
}
