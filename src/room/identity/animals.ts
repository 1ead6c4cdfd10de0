/** The default names of nodes. They're short, easy to tell apart when called across a room, and widely known. */
export const ANIMALS = `
  Otter Heron Lynx Mole Wren Newt Ibex Tern Badger Crane Dingo Eagle Falcon Gecko Hare Iguana
  Jackal Koala Lemur Marten Ocelot Panda Quail Raven Seal Tapir Urchin Viper Walrus Yak Zebra
  Bison Camel Dove Elk Finch Gannet Hyena Jaguar Kiwi Llama Moose Ostrich Puffin Robin Stork
  Toad Vole Weasel Beaver Cobra Egret Ferret Gibbon Hornet Impala Kestrel Lark Magpie Nandu
  Oriole Python Rhino Swift
`
  .trim()
  .split(/\s+/);

/** Whether this is a default name, with or without a number: ‘Otter’ or ‘Otter 2’. */
export const isDefaultName = (name: string): boolean => ANIMALS.includes(name.replace(/ \d+$/, ''));
