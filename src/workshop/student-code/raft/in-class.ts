import type { Host, Raft } from '../../../protocols/raft/contract.ts';
import { MAX_ENTRIES } from '../../../protocols/raft/messages.ts';

/**
 * A class relies on two habits of its own Raft that the project's rules don't ask for. This adds them to any Raft:
 * - It reports when it begins and ceases to lead. Like the rules, we can tell: a leader sends ‘append’ in its term.
 * - It saves an entry before it reports it as applied. Such a report waits for the entry, until the next message leaves.
 */
export function fitForClass(raft: Raft): Raft {
  return (host) => {
    let { term = 0, log = [] } = host.persisted;
    let leads = false;
    let lastTermLed = -1;
    const heldReports: { readonly applied: number; readonly command: string }[] = [];

    const setLeads = (now: boolean) => {
      if (now) lastTermLed = term;
      if (now === leads) return;
      leads = now;
      host.report({ leads });
    };
    const releaseReports = () => {
      for (const news of heldReports.splice(0)) host.report(news);
    };

    const persist: Host['persist'] = (changes) => {
      host.persist(changes);
      if (changes.term !== undefined && changes.term !== term) setLeads(false);
      term = changes.term ?? term;
      log = changes.log ?? log;
      if (changes.log) releaseReports();
    };
    const ask: Host['ask'] = (to, type, body, onAnswer) => {
      releaseReports();
      host.ask(to, type, body, onAnswer);
      if (type === 'append' && to !== host.self && body.term === term && term > lastTermLed) setLeads(true);
    };
    const report: Host['report'] = ({ leads: now, applied, command = '' }) => {
      if (applied !== undefined) {
        const saved = log[applied - 1]?.command;
        heldReports.push({ applied, command });
        const isSaved = saved !== undefined && command === `${saved.client}/${saved.number}`;
        if ((isSaved && heldReports.length === 1) || heldReports.length > MAX_ENTRIES) releaseReports();
      }
      if (now !== undefined) setLeads(now);
    };

    const player = raft({ ...host, persist, ask, report });
    const releasing =
      <Body>(answer: (body: Body) => void) =>
      (body: Body) => {
        releaseReports();
        answer(body);
      };
    return {
      ...player,
      append: (from, body, answer) => player.append?.(from, body, releasing(answer)),
      command: (from, body, answer) => player.command?.(from, body, releasing(answer)),
    };
  };
}
