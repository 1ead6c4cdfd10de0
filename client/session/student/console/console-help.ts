import reference from '../../../../docs/console.md?raw';

/** Makes the text that `netsplit.help()` prints in the browser's console, from the reference in docs/console.md. */

interface Topic {
  readonly name: string;
  readonly summary: string;
  readonly text: string;
  readonly chapter: string;
}

/** In the reference, a chapter begins with `# Title`, and each of its topics with `## name: summary`. */
function readTopics(markdown: string): Topic[] {
  return markdown.split(/^# /m).flatMap((chapter) => {
    const [head = '', ...sections] = chapter.split(/^## /m);
    return sections.map((section) => {
      const [, name = '', summary = '', text = ''] = /^(.+?): (.+)\n([^]*)/.exec(section) ?? [];
      return { name, summary, text, chapter: head.split('\n', 1)[0]! };
    });
  });
}

/** The text of one topic. Without a known name, the list of all topics. */
export function helpText(topicName?: string): string {
  const topics = readTopics(reference);
  const topic = topics.find(({ name }) => name === topicName);
  if (topic) {
    const text = topic.text
      .replace(/^```.*\n/gm, '')
      .replaceAll('`', '')
      .trim();
    return `${topic.name}: ${topic.summary}\n\n${text}`;
  }
  const width = Math.max(...topics.map(({ name }) => name.length));
  const lines = topics.map(({ name, summary, chapter }, i) => {
    const title = chapter === topics[i - 1]?.chapter ? '' : `\n${chapter}\n`;
    return `${title}  ${name.padEnd(width)}  ${summary}`;
  });
  const unknownTopicText = topicName === undefined ? '' : `There is no topic '${topicName}'. `;
  return `${unknownTopicText}netsplit.help('${topics[0]!.name}') prints a topic.\n${lines.join('\n')}`;
}
