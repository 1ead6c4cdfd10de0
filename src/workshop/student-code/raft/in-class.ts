import type { Host, Raft } from '../../../protocols/raft/contract.ts';
import { MAX_ENTRIES } from '../../../protocols/raft/messages.ts';

/**
 * Wraps a student's Raft so that a live class can run on it. A class relies on two habits of the built-in Raft that the
 * project doesn't ask of students, and this adds them:
 *
 * It reports to its host when it begins and ceases to lead. The wrapper can tell, because a leader sends ‘append’ in
 * its own term.
 *
 * It saves an entry before it reports it as applied. The wrapper holds an earlier report back until the log is saved,
 * or until the next message leaves.
 */
export function adaptToClass(raft: Raft): Raft {
  return (host) => {
    let { term = 0, log = [] } = host.persisted;
    let leads = false;
    let lastTermLed = -1;
    const heldReports: { readonly applied: number; readonly command: string }[] = [];

    const setLeads = (leadsNow: boolean) => {
      if (leadsNow) lastTermLed = term;
      if (leadsNow === leads) return;
      leads = leadsNow;
      host.report({ leads });
    };
    const releaseReports = () => {
      for (const heldReport of heldReports.splice(0)) host.report(heldReport);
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
    const report: Host['report'] = ({ leads: leadsNow, applied, command = '' }) => {
      if (applied !== undefined) {
        const savedCommand = log[applied - 1]?.command;
        heldReports.push({ applied, command });
        const isSaved = savedCommand !== undefined && command === `${savedCommand.client}/${savedCommand.number}`;
        // Reports keep their order, so this one only goes at once if no other is waiting. Too many aren't held, either.
        if ((isSaved && heldReports.length === 1) || heldReports.length > MAX_ENTRIES) releaseReports();
      }
      if (leadsNow !== undefined) setLeads(leadsNow);
    };

    const player = raft({ ...host, persist, ask, report });
    const withReportsFirst =
      <Body>(answer: (body: Body) => void) =>
      (body: Body) => {
        releaseReports();
        answer(body);
      };
    return {
      ...player,
      append: (from, body, answer) => player.append?.(from, body, withReportsFirst(answer)),
      command: (from, body, answer) => player.command?.(from, body, withReportsFirst(answer)),
    };
  };
}
