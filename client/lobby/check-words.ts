import { relayPlaceOf } from '../session/relay-place.ts';
import { relaySentence } from '../views/relay-words.ts';
import type { Findings } from './connection-check.svelte.ts';

/** ✓ is fine, ! will do, ✕ stops a class from working, – doesn't matter here, … isn't known yet. */
type Mark = '✓' | '!' | '✕' | '–' | '…';

export interface Line {
  readonly mark: Mark;
  readonly says: string;
  /** Empty if there's nothing to do. */
  readonly todo: string;
}

const line = (mark: Mark, says: string, todo = ''): Line => ({ mark, says, todo });

export function verdictOf(findings: Findings, lines: readonly Line[]): Line {
  const { problem, server, ways } = findings;
  const first = (mark: Mark) => lines.find((each) => each.mark === mark);
  const bad = first('✕');
  // What two devices have found says more than what one has.
  const makeshift = lines.findLast(({ mark }) => mark === '!');
  if (problem) return line('✕', 'Nothing can be checked here.', problem);
  if (first('…') && server !== 'gone') return line('…', 'Checking…', 'This takes some seconds.');
  if (bad) return { ...bad, says: 'A class will not work here yet.' };
  if (makeshift) return { ...makeshift, says: 'A class will work here, but only through the relay.' };
  if (ways.length > 0) return line('✓', 'Ready for a class.', 'There is nothing to change.');
  return line('✓', 'So far so good.', 'Now open this page on a second device.');
}

export function linesOf(findings: Findings): readonly Line[] {
  const devices = findings.ways.length > 0 ? [aboutDevices(findings)] : [];
  return [aboutServer(findings), aboutUdp(findings), aboutRelay(findings), ...devices];
}

function aboutServer({ server, ice, urls }: Findings): Line {
  if (server === 'connecting') return line('…', 'Does the server answer?');
  const join = 'Bring this computer into the Wi-Fi of the class, and start Netsplit again.';
  if (ice && urls.length === 0) return line('✕', 'Only this computer reaches the server.', join);
  if (server === 'connected') return line('✓', 'The connection to the server holds.');
  const todo = 'Does Netsplit still run? Then let WebSockets pass the web filter or proxy.';
  return line('✕', 'The connection to the server does not hold.', todo);
}

const isDirect = ({ ways }: Findings) => ways.length > 0 && ways.every((way) => way === 'host' || way === 'srflx');

function aboutUdp(findings: Findings): Line {
  const { udp, ice, relay } = findings;
  if (udp === undefined) return line('…', 'Does UDP reach the server?');
  if (udp) return line('✓', 'UDP reaches the server.');
  const port = ice?.stunPort;
  const cure = port
    ? `UDP port ${port} must pass the Wi-Fi, and the firewall of the computer that runs Netsplit.`
    : 'UDP port 3478 must be free when Netsplit starts.';
  const says = 'UDP does not reach the server.';
  // If the relay doesn't answer either, its own line says what follows.
  if (isDirect(findings) || relay === 'silent') return line('–', says, cure);
  if (relay === 'missing') return line('✕', says, cure);
  return line('!', says, `Every lab works like that. For direct links, ${cure}`);
}

function aboutRelay(findings: Findings): Line {
  const { relay, udp, ice } = findings;
  if (relay === undefined) return line('…', 'Is there a relay?');
  const then = 'if the Wi-Fi keeps devices apart.';
  if (relay === 'by-udp') return line('✓', `A relay helps ${then}`);
  if (relay === 'by-tcp') return line('✓', `A relay helps, by TCP, ${then}`);
  if (relay === 'missing')
    return line(
      '–',
      `There is no relay to help ${then}`,
      'Start Netsplit without NO_RELAY, or name a relay in ICE_SERVERS.',
    );
  const mark = udp || isDirect(findings) ? '–' : '✕';
  if (!ice?.relay)
    return line(mark, 'The relay in ICE_SERVERS doesn’t answer.', 'Check its address, its ports and its credentials.');
  const port = ice.stunPort === null ? 'a UDP port' : `UDP port ${ice.stunPort}`;
  return line(
    mark,
    'No relay can work here: UDP is blocked, and a proxy or filter only passes web pages.',
    `Use a phone’s hotspot, or have ${port} opened to the server. If the proxy is yours, let it pass plain TCP (HOSTING.md).`,
  );
}

function aboutDevices({ ways, ice }: Findings): Line {
  if (ways.includes(null)) return line('…', 'Do the devices reach each other?');
  const join = 'switch off “client isolation” in the Wi-Fi, or leave its guest network.';
  if (ways.includes('none'))
    return line('✕', 'These devices do not reach each other.', `Put them into one Wi-Fi, and ${join}`);
  if (ways.includes('relay'))
    return line('!', relaySentence(relayPlaceOf(ice)), `Every lab works like that. For direct links, ${join}`);
  const all = `This device reaches ${ways.length} others directly.`;
  return line('✓', ways.length > 1 ? all : 'These two devices reach each other directly.');
}
