/** What all parts of the benchmark page know of its state. */
import { createContext, type Context } from 'preact';
import type { DecisionData } from './decision/answer.ts';

export interface BenchState {
  /** From the page's address: the value of each control that was changed, by its name. */
  readonly fields: URLSearchParams;
  /** The empty value restores a control. Back does not stop at each letter that is typed. */
  readonly choose: (name: string, value: string, isTyping?: boolean) => void;
}

/** The page as it is stored. */
export const initialState: BenchState = { fields: new URLSearchParams(), choose: () => undefined };

export const PageState: Context<BenchState> = createContext(initialState);

/** One for each size, under the current requirements. */
export const PageDecisions: Context<readonly DecisionData[]> = createContext<readonly DecisionData[]>([]);
