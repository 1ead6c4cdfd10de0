/** What simulated students write on the shared board. The silly texts are for a student with the habit 'is silly'. */

/** No two begin with the same two words, because a writer finds its place in the text by what it has typed so far. */
export const SENTENCES = `
  The exam is on Monday. | Bring a pencil. | It’s in room ten. | There will be cake. | Be there at nine.
  Books are allowed. | Raft won’t come up. | We meet afterwards. | My bus was late. | Who took my pen?
  Lunch is at noon. | Open a window, please. | I need coffee. | The printer is broken. | Football on Friday?
  Tea is better. | My laptop is dying. | Mind the step. | Chapter five is hard. | Anybody seen my scarf?
  It rains again. | Pizza after class? | The library shuts early. | I found a key. | Good luck, everybody.
  Save me a seat. | Slides are online. | Homework is due tomorrow. | My cat says hello. | Nice jumper, Sam.
  Can you hear me? | Two more weeks. | The lift is stuck. | Bikes go outside. | I like Tuesdays.
  Swimming at six? | Lend me a cable. | That was quick. | Snow is coming. | Choir needs a bass.
  Keep this line. | Don’t lose my words. | Our side is winning. | Still here, still typing. | Hello over there!
  Soup today, sadly. | Read page forty. | Cinema on Sunday? | The door squeaks. | I forgot my glasses.
  Half past is fine. | Water the plants. | Trains are on strike. | Happy birthday, Kim! | Chess at break?
  Almost the weekend. | New shoes, old socks. | Ask me later. | Quiet at the back! | One more question.
`
  .trim()
  .split(/\s*[|\n]\s*/);

export const SILLY_SENTENCES = [
  'THIS LESSON IS SOOOO BORING!!!',
  'Our teacher smells of cheese.',
  'asdfasdf asdfasdfasdfasdfasdfasdfasdfasdf',
];

/**
 * What students add to a packing list in a class lab. A class of 28 can add three each, and none twice.
 */
export const THINGS = `
  tent | map | sun cream | guitar | matches | cards | coffee | rope | socks | plasters | a ball | tea | soap | a kite
  bread | pillow | stove | water | charger | compass | cheese | towel | a book | boots | apples | knife | hammock
  camera | torch | raincoat | chocolate | spoons | blanket | hat | pasta | radio | frisbee | salt | gloves | mugs
  bin bags | whistle | pencils | honey | dice | scarf | kettle | nuts | batteries | a saw | lemons | tape | sandals
  toothpaste | rice | candles | a comb | jam | swimsuit | tickets | soup | a mat | keys | oranges | pegs | a net
  cocoa | shorts | a pan | string | biscuits | a drum | plates | wool | eggs | a bucket | stamps | beans | a flag
  cushions | pepper | a spade | milk | crayons | oats | a mirror | jumpers | carrots | a tarp | tissues | flour
`
  .trim()
  .split(/\s*[|\n]\s*/);

export const SILLY_THINGS = ['our smelly teacher', 'WWWWWWWWWWWWWWWWWWWWWWWW', 'BORING!!!'];
