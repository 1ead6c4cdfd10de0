/**
 * All that a lab imports. A lecturer's own lab knows this file as `netsplit/lab`, and code that students have saved
 * imports it by its path, so names are only ever added here. `contract.ts` says what a lab consists of.
 */

export { defineLab, defineLabWith } from './define-lab.ts';
export { answerTextOf, markedRight, rightAnswersOf, setting } from './question.ts';
export type { Concept, Prediction } from './question.ts';

// The protocol.
export { defineMessages } from './protocol.ts';
export type { Answers, LabHost, LabProtocol, Messages, Player, Reported } from './protocol.ts';
export { askForOpinion, choice, choiceOfNode, CUE, pickRandom, YES_OR_NO } from './choice.ts';
export type { Choice } from './choice.ts';
export { shuffled } from '../../node/runtime/shuffled.ts';
export { nodeIdSchema as nodeId } from '../../node/wire/signaling-messages.ts';
export type { NodeId } from '../../node/vocabulary.ts';

// The round.
export { linkRulesBetween } from './steps.ts';
export type { Orders, ScriptStep } from './steps.ts';
export { hasAllMembers, youOrYourNode } from './players.ts';
export type { PlayerGroup, PlayerGroups, PlayerView } from './players.ts';

// What the class sees.
export { say, who } from '../../room/slides/words.ts';
export type { Words } from '../../room/slides/words.ts';
export type { LiveValue, MessageLooks, OwnPictures, Pill, Role, StateLabel } from './look.ts';
export { meanOf, sumOf, trueOutOf } from './measure.ts';
export type { Measure } from './measure.ts';

// For slides that are made by hand.
export { bodyIfType } from './history.ts';
export type { GroupHistory, Message, Report, Seen, SeenMessage } from './history.ts';
export type { Facts, Imagine, World } from './facts.ts';
