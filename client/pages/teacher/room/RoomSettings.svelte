<script lang="ts">
  import { MAX_CAPACITY, MAX_NAME_LENGTH } from '#src/node/wire/signaling-limits.ts';
  import type { RoomInfo, Settings } from '#src/node/wire/signaling-messages.ts';
  import { type ClassmateSettings, MAX_CLASSMATES } from '../../../session/simulated/settings.ts';
  import type { TeacherActions } from '../../../session/teacher/teacher-snapshot.ts';
  import { site } from '../../../route.ts';
  import ConfirmButton from '../../../ui/ConfirmButton.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import EditableText from '../../../ui/EditableText.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import { PendingChanges } from '../pending-changes.svelte.ts';

  interface Props {
    room: RoomInfo;
    classmates: ClassmateSettings;
    /** Whether labs are played in teams even if the class is small. */
    inTeams: boolean;
    actions: TeacherActions;
    offline: boolean;
  }
  const { room, classmates, inTeams, actions, offline }: Props = $props();

  const edits = new PendingChanges<Settings>(
    () => room,
    (settings) => actions.setRoom(settings),
  );
  const classmateEdits = new PendingChanges(
    () => classmates,
    (changes) => actions.classmates(changes),
  );
  const choices = new PendingChanges<{ inTeams: boolean }>(
    () => ({ inTeams }),
    (choices) => actions.change({ do: 'choose', choices }),
  );
  const { locked = false, godView = false, capacity } = $derived(edits.shown);
  const problem = $derived(edits.problem ?? classmateEdits.problem ?? choices.problem);
  const countField = { unit: 'nodes', scale: 1, stops: [], placeholder: '' };
  const CAPACITY = { ...countField, name: 'capacity', label: 'Room for', min: 1, max: MAX_CAPACITY };
  const CLASSMATES = {
    ...countField,
    name: 'here',
    label: 'Simulated students',
    min: 0,
    max: MAX_CLASSMATES,
  };
</script>

<section aria-labelledby="room">
  <h2 id="room">
    Room <span role="status">{edits.isSaving || classmateEdits.isSaving ? '· saving…' : ''}</span>
  </h2>
  <div class="beside">
    Name
    <EditableText
      value={room.name}
      label="the room’s name"
      maxLength={MAX_NAME_LENGTH}
      onsave={(name) => void edits.set({ name })}
    />
  </div>
  <NumberField
    field={CAPACITY}
    value={capacity}
    disabled={offline}
    onset={(capacity = MAX_CAPACITY) => void edits.set({ capacity: Math.round(capacity) })}
  />
  <NumberField
    field={CLASSMATES}
    value={classmateEdits.shown.count}
    disabled={offline}
    onset={(count = 0) => void classmateEdits.set({ count, ...(classmates.count === 0 && { alive: true }) })}
  />
  {#if classmateEdits.shown.count > 0}
    {@const { alive, habits } = classmateEdits.shown}
    <Switch
      on={alive}
      label="They answer and write by themselves"
      onchange={(alive) => void classmateEdits.set({ alive })}
    />
    <Switch
      on={alive && habits}
      label="Behave like a real class"
      onchange={(habits) => void classmateEdits.set({ habits, ...(habits && { alive: true }) })}
    />
  {/if}
  <Switch
    on={locked}
    label={locked ? 'Locked: nobody new can join' : 'Lock: nobody new can join'}
    disabled={offline}
    onchange={(locked) => void edits.set({ locked })}
  />
  <Switch
    on={godView}
    label={godView ? 'Students may see the room from above' : 'Let students see the room from above'}
    disabled={offline}
    onchange={(godView) => void edits.set({ godView })}
  />
  <Switch
    on={choices.shown.inTeams === true}
    label="Play labs in teams of 6 to 12, even if there are only a few of you"
    disabled={offline}
    onchange={(inTeams) => void choices.set({ inTeams })}
  />
  {#if site.isShared}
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
    onconfirm={() => void actions.end().then((problem) => (edits.problem = problem))}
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

  .beside {
    justify-content: space-between;
  }

  section > :global(.confirm) {
    margin-top: var(--gap-3);
  }
</style>
