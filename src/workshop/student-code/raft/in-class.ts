import type { Host, Raft } from '../../../protocols/raft/contract.ts';
import { MAX_ENTRIES } from '../../../protocols/raft/messages.ts';

/**
 * Wraps a student's Raft so that a real class's nodes can run it in place of the built-in one. A class relies on two
 * habits that the project doesn't ask of students, so the wrapper adds them:
 * - A node reports when it begins and ceases to lead. A leader is recognised by sending ‘append’ in its own term.
 * - A node saves an entry before reporting it as applied. An early report waits for the save, or the next message.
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
        // `applied` is the entry's index in the log, counted from 1.
        const savedCommand = log[applied - 1]?.command;
        heldReports.push({ applied, command });
        const isSaved = savedCommand !== undefined && command === `${savedCommand.client}/${savedCommand.number}`;
        // Reports keep their order, so this one only goes at once if no other is waiting. If more are waiting than one
        // ‘append’ can carry, all of them go.
        if ((isSaved && heldReports.length === 1) || heldReports.length > MAX_ENTRIES) releaseReports();
      }
      if (leadsNow !== undefined) setLeads(leadsNow);
    };

    const handlers = raft({ ...host, persist, ask, report });
    const withReportsFirst =
      <Body>(answer: (body: Body) => void) =>
      (body: Body) => {
        releaseReports();
        answer(body);
      };
    return {
      ...handlers,
      append: (from, body, answer) => handlers.append?.(from, body, withReportsFirst(answer)),
      command: (from, body, answer) => handlers.command?.(from, body, withReportsFirst(answer)),
    };
  };
}
