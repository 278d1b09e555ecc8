// A further process of a node. Its arguments are its name and the time that its shutdown takes.
import { live } from './notes.mjs';

live(process.argv[2], Number(process.argv[3]));
