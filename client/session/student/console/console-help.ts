import reference from '../../../../docs/console.md?raw';

/** `netsplit.help()`: the console's reference, by topic. */

interface Topic {
  readonly name: string;
  readonly summary: string;
  readonly text: string;
  readonly part: string;
}

/** A part begins with `# Title`, a topic with `## name: what it is about`. */
function readTopics(markdown: string): Topic[] {
  return markdown.split(/^# /m).flatMap((part) => {
    const [head = '', ...sections] = part.split(/^## /m);
    return sections.map((section) => {
      const [, name = '', summary = '', text = ''] = /^(.+?): (.+)\n([^]*)/.exec(section) ?? [];
      return { name, summary, text, part: head.split('\n', 1)[0]! };
    });
  });
}

export function helpOn(wanted?: string): string {
  const topics = readTopics(reference);
  const found = topics.find(({ name }) => name === wanted);
  if (found) {
    const text = found.text
      .replace(/^```.*\n/gm, '')
      .replaceAll('`', '')
      .trim();
    return `${found.name}: ${found.summary}\n\n${text}`;
  }
  const width = Math.max(...topics.map(({ name }) => name.length));
  const lines = topics.map(({ name, summary, part }, i) => {
    const title = part === topics[i - 1]?.part ? '' : `\n${part}\n`;
    return `${title}  ${name.padEnd(width)}  ${summary}`;
  });
  const first = wanted === undefined ? '' : `There is no topic '${wanted}'. `;
  return `${first}netsplit.help('${topics[0]!.name}') prints a topic.\n${lines.join('\n')}`;
}
