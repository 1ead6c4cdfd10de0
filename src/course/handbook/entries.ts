import aWrongClock from '../class-labs/a-wrong-clock-handbook.ts';
import oneListTwoSides from '../class-labs/one-list-two-sides-handbook.ts';
import theSidesDisagree from '../class-labs/the-sides-disagree-handbook.ts';
import allOrNothing from '../labs/all-or-nothing/handbook.ts';
import answerOrRefuse from '../labs/answer-or-refuse/handbook.ts';
import cashOnly from '../labs/cash-only/handbook.ts';
import countTheGoals from '../labs/count-the-goals/handbook.ts';
import didItArrive from '../labs/did-it-arrive/handbook.ts';
import eightFallacies from '../labs/eight-fallacies/handbook.ts';
import foolTheInspector from '../labs/fool-the-inspector/handbook.ts';
import howLong from '../labs/how-long/handbook.ts';
import manyHands from '../labs/many-hands/handbook.ts';
import mendTheTypo from '../labs/mend-the-typo/handbook.ts';
import oneDecision from '../labs/one-decision/handbook.ts';
import oneLockForAll from '../labs/one-lock-for-all/handbook.ts';
import oneSlowInTwenty from '../labs/one-slow-in-twenty/handbook.ts';
import oneStory from '../labs/one-story/handbook.ts';
import pickYourModel from '../labs/pick-your-model/handbook.ts';
import rumours from '../labs/rumours/handbook.ts';
import sleepingHolder from '../labs/sleeping-holder/handbook.ts';
import slowServer from '../labs/slow-server/handbook.ts';
import spreadTheNews from '../labs/spread-the-news/handbook.ts';
import theCloakroom from '../labs/the-cloakroom/handbook.ts';
import theDuel from '../labs/the-duel/handbook.ts';
import theLastSeat from '../labs/the-last-seat/handbook.ts';
import theLyingLeader from '../labs/the-lying-leader/handbook.ts';
import thePlaylist from '../labs/the-playlist/handbook.ts';
import theVanishedWrite from '../labs/the-vanished-write/handbook.ts';
import traitors from '../labs/traitors/handbook.ts';
import twoCashMachines from '../labs/two-cash-machines/handbook.ts';
import twoGenerals from '../labs/two-generals/handbook.ts';
import twoKings from '../labs/two-kings/handbook.ts';
import undoTheCoffee from '../labs/undo-the-coffee/handbook.ts';
import waitOutTheDoubt from '../labs/wait-out-the-doubt/handbook.ts';
import whatCameFirst from '../labs/what-came-first/handbook.ts';
import whereIsMyPost from '../labs/where-is-my-post/handbook.ts';
import whoIsThere from '../labs/who-is-there/handbook.ts';
import whoKnewWhat from '../labs/who-knew-what/handbook.ts';
import whoWantsCake from '../labs/who-wants-cake/handbook.ts';
import whoseClock from '../labs/whose-clock/handbook.ts';
import type { HandbookEntry } from './entry.ts';

/** By the names of their labs. They aren't listed in `contents.ts`, because every student's phone loads that. */
export const HANDBOOK: ReadonlyMap<string, HandbookEntry> = new Map<string, HandbookEntry>([
  ['a-wrong-clock', aWrongClock],
  ['all-or-nothing', allOrNothing],
  ['answer-or-refuse', answerOrRefuse],
  ['cash-only', cashOnly],
  ['count-the-goals', countTheGoals],
  ['did-it-arrive', didItArrive],
  ['eight-fallacies', eightFallacies],
  ['fool-the-inspector', foolTheInspector],
  ['how-long', howLong],
  ['many-hands', manyHands],
  ['mend-the-typo', mendTheTypo],
  ['one-decision', oneDecision],
  ['one-list-two-sides', oneListTwoSides],
  ['one-lock-for-all', oneLockForAll],
  ['one-slow-in-twenty', oneSlowInTwenty],
  ['one-story', oneStory],
  ['pick-your-model', pickYourModel],
  ['rumours', rumours],
  ['sleeping-holder', sleepingHolder],
  ['slow-server', slowServer],
  ['spread-the-news', spreadTheNews],
  ['the-cloakroom', theCloakroom],
  ['the-duel', theDuel],
  ['the-last-seat', theLastSeat],
  ['the-lying-leader', theLyingLeader],
  ['the-playlist', thePlaylist],
  ['the-sides-disagree', theSidesDisagree],
  ['the-vanished-write', theVanishedWrite],
  ['traitors', traitors],
  ['two-cash-machines', twoCashMachines],
  ['two-generals', twoGenerals],
  ['two-kings', twoKings],
  ['undo-the-coffee', undoTheCoffee],
  ['wait-out-the-doubt', waitOutTheDoubt],
  ['what-came-first', whatCameFirst],
  ['where-is-my-post', whereIsMyPost],
  ['who-is-there', whoIsThere],
  ['who-knew-what', whoKnewWhat],
  ['who-wants-cake', whoWantsCake],
  ['whose-clock', whoseClock],
]);
