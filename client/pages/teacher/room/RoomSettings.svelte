<script lang="ts">
  import { MAX_ROOM_CAPACITY } from '#src/node/room-size.ts';
  import { MAX_NAME_LENGTH } from '#src/node/wire/signaling-limits.ts';
  import type { RoomInfo, SettingsUpdate } from '#src/node/wire/signaling-messages.ts';
  import type { ChoiceTime } from '#src/room/protocol-options.ts';
  import { type SimulatedSettings, MAX_SIMULATED_STUDENTS } from '../../../session/simulated/settings.ts';
  import type { TeacherActions } from '../../../session/teacher/teacher-snapshot.ts';
  import { site } from '../../../route.ts';
  import Choice from '../../../ui/Choice.svelte';
  import ConfirmButton from '../../../ui/ConfirmButton.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import EditableText from '../../../ui/EditableText.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import { PendingChanges } from '../pending-changes.svelte.ts';

  /**
   * The form for the room's settings. They have three owners, each with its own pending changes: the server's record of
   * the room, this page's simulated students, and the options (`choices`) in the state that all nodes share.
   */
  interface Props {
    room: RoomInfo;
    simulatedSettings: SimulatedSettings;
    /** Whether labs are played in teams even if the class is small. */
    inTeams: boolean;
    choiceTime: ChoiceTime;
    actions: TeacherActions;
    offline: boolean;
  }
  const { room, simulatedSettings, inTeams, choiceTime, actions, offline }: Props = $props();

  const roomChanges = new PendingChanges<SettingsUpdate>(
    () => room,
    (settings) => actions.changeSettings(settings),
  );
  const simulatedChanges = new PendingChanges(
    () => simulatedSettings,
    (changes) => actions.setSimulated(changes),
  );
  const optionChanges = new PendingChanges<{ inTeams: boolean; choiceTime: ChoiceTime }>(
    () => ({ inTeams, choiceTime }),
    (choices) => actions.change({ do: 'choose', choices }),
  );
  /** `godView` lets students see the whole mesh, as the teacher does. */
  const { locked = false, godView = false, capacity } = $derived(roomChanges.current);
  const problem = $derived(roomChanges.problem ?? simulatedChanges.problem ?? optionChanges.problem);
  const countField = { unit: 'nodes', scale: 1, stops: [], placeholder: '' };
  const CAPACITY_FIELD = { ...countField, name: 'capacity', label: 'Room for', min: 1, max: MAX_ROOM_CAPACITY };
  const SIMULATED_FIELD = {
    ...countField,
    name: 'here',
    label: 'Simulated students',
    min: 0,
    max: MAX_SIMULATED_STUDENTS,
  };
  const CHOICE_TIME_OPTIONS = [
    { value: 'usual', name: 'Usual' },
    { value: 'double', name: 'Double' },
    { value: 'unlimited', name: 'No limit' },
  ] as const;
</script>

<section aria-labelledby="room">
  <h2 id="room">
    Room <span role="status">{roomChanges.isSaving || simulatedChanges.isSaving ? '· saving…' : ''}</span>
  </h2>
  <div class="flex-row">
    Name
    <EditableText
      value={room.name}
      label="the room’s name"
      maxLength={MAX_NAME_LENGTH}
      onsave={(name) => void roomChanges.set({ name })}
    />
  </div>
  <NumberField
    field={CAPACITY_FIELD}
    value={capacity}
    disabled={offline}
    onset={(capacity = MAX_ROOM_CAPACITY) => void roomChanges.set({ capacity: Math.round(capacity) })}
  />
  <NumberField
    field={SIMULATED_FIELD}
    value={simulatedChanges.current.count}
    disabled={offline}
    onset={(count = 0) => void simulatedChanges.set({ count, ...(simulatedSettings.count === 0 && { alive: true }) })}
  />
  {#if simulatedChanges.current.count > 0}
    <!-- If `alive`, simulated students act unprompted. With `habits`, some also come late, fall asleep and so on. -->
    {const { alive, habits, handVotes } = $derived(simulatedChanges.current)}
    <Switch
      on={alive}
      label="They answer and write by themselves"
      onchange={(alive) => void simulatedChanges.set({ alive })}
    />
    <Switch
      on={alive && habits}
      label="Behave like a real class"
      onchange={(habits) => void simulatedChanges.set({ habits, ...(habits && { alive: true }) })}
    />
    <Switch
      on={handVotes}
      label="The class votes by hand"
      onchange={(handVotes) => void simulatedChanges.set({ handVotes })}
    />
  {/if}
  <Switch
    on={locked}
    label={locked ? 'Locked: nobody new can join' : 'Lock: nobody new can join'}
    disabled={offline}
    onchange={(locked) => void roomChanges.set({ locked })}
  />
  <Switch
    on={godView}
    label={godView ? 'Students may see the room from above' : 'Let students see the room from above'}
    disabled={offline}
    onchange={(godView) => void roomChanges.set({ godView })}
  />
  <Switch
    on={optionChanges.current.inTeams === true}
    label="Play labs in teams of 6 to 12, even if there are only a few of you"
    disabled={offline}
    onchange={(inTeams) => void optionChanges.set({ inTeams })}
  />
  <div class="flex-row wrap choice-time">
    Students’ time for moves with a countdown
    <Choice
      label="Students’ time for moves with a countdown"
      options={CHOICE_TIME_OPTIONS}
      chosen={optionChanges.current.choiceTime}
      disabled={offline}
      onchoose={(choiceTime) => void optionChanges.set({ choiceTime })}
    />
  </div>
  {#if site.hasServer}
    <CopyButton
      text={() => actions.teachUrl()}
      copied="Copied. Keep it to yourself."
      refused="This browser doesn’t allow it. Use the link that the server printed."
    >
      Copy the Teach link
    </CopyButton>
  {/if}
  <ConfirmButton
    label="End the room"
    question="Everyone is sent out, and the code {room.code} stops working for good."
    confirm="Yes, end it"
    disabled={offline}
    onconfirm={() => void actions.endRoom().then((problem) => (roomChanges.problem = problem))}
  />
  <div role="alert">
    {#if problem}<p class="alarm small">{problem}</p>{/if}
  </div>
</section>

<style>
  section {
    display: grid;
    gap: var(--gap-1);
  }

  [role='status'] {
    font-weight: 400;
  }

  .flex-row {
    justify-content: space-between;
  }

  .choice-time {
    row-gap: 0;
    margin-block: var(--gap-2) var(--gap-3);
  }

  section > :global(.confirm) {
    margin-top: var(--gap-3);
  }
</style>
