import type { ElectionState } from '#src/protocols/raft/annotations.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { idsOf, type Student } from './classroom.ts';
import { until } from '../until.ts';

/** Tabs that take part in elections, used through their consoles. */
export class ElectingTabs {
  readonly students: readonly Student[];

  constructor(students: readonly Student[]) {
    this.students = students;
  }

  /** This student's node leads next. */
  elect(student: Student): Promise<ElectionState> {
    return student.run((net) => net.election.use('raft'));
  }

  state(student: Student): Promise<ElectionState> {
    return student.run((net) => net.election.state());
  }

  /** Waits until these nodes agree on one of them as leader, and returns its id. */
  async agree(students = this.students): Promise<NodeId> {
    const ids = await idsOf(students);
    let states: ElectionState[] = [];
    return until(
      async () => {
        states = await Promise.all(students.map((student) => this.state(student)));
        const [leader, ...others] = new Set(states.map((state) => state.leader));
        return others.length === 0 && ids.find((id) => id === leader);
      },
      { what: 'one leader of all' },
      () => states,
    );
  }

  /** Waits until everybody votes, but for one in an even class. Returns each node's role. */
  async voting(): Promise<readonly ElectionState['role'][]> {
    const voters = this.students.length - ((this.students.length + 1) % 2);
    let roles: ElectionState['role'][] = [];
    await until(
      async () => {
        const states = await Promise.all(this.students.map((student) => this.state(student)));
        roles = states.map(({ role }) => role);
        const { leader } = states[0]!;
        if (!states.every((one) => one.leader === leader)) return false;
        return leader !== null && roles.filter((role) => role !== 'learner').length === voters;
      },
      { what: `${voters} voters` },
      () => roles,
    );
    return roles;
  }
}
