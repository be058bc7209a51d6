/**
 * Decides which node is asked next, and when. A stopped node refuses a connection at once, but one
 * without power does not answer at all, and a busy one answers late. So if a node does not answer
 * in time, the next one is asked as well, and the first answer counts.
 */

type How<One, Answer> = {
  /** Sends the request to one node. `signal` cancels it when its answer is no longer needed. */
  ask: (one: One, signal: AbortSignal) => Promise<Answer>;
  /** Whether an answer ends the search, so that no other node has to be asked. */
  isWanted: (answer: Answer) => boolean;
  /** Time to wait for one node before the next one is asked as well. */
  silent_ms: number;
  onSilent: () => void;
  /** Time after which no further node is asked. */
  until: number;
};

/**
 * Asks each node once, in this order, until one gives an answer that `isWanted` accepts. Returns
 * all answers in the order in which they arrived. The accepted one is the last.
 */
export const askInTurn = <One, Answer>(all: One[], how: How<One, Answer>): Promise<Answer[]> => {
  const answers: Answer[] = [];
  const stop = new AbortController();
  let asked = 0;
  return new Promise<Answer[]>((resolve, reject) => {
    const askNext = () => {
      const isLate = asked > 0 && Date.now() >= how.until;
      if (stop.signal.aborted || asked >= all.length || isLate) return;
      const one = all[asked++] as One;
      // The next node is asked after an answer or after the timeout, whichever comes first.
      const silence = setTimeout(() => {
        isSilent = true;
        how.onSilent();
        askNext();
      }, how.silent_ms);
      let isSilent = false;
      const hear = (answer: Answer) => {
        answers.push(answer);
        if (how.isWanted(answer)) return resolve(answers);
        if (!isSilent) askNext();
        if (answers.length === asked) resolve(answers);
      };
      how
        .ask(one, stop.signal)
        .finally(() => clearTimeout(silence))
        .then(hear)
        .catch(reject);
    };
    askNext();
  }).finally(() => stop.abort());
};
