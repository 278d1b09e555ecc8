/** The worker process of `bench-sim --first-failure`. It is built and started like that of `sim`, so it is as fast. */
import { serveTasks } from '../../engine/workerPool.ts';
import { search, type SearchTask } from './search.ts';

serveTasks((task: SearchTask) => Promise.try(search, task));
