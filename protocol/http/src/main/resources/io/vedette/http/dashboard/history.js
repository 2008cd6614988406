import {make, span} from './draw.js';

function record(event, isOpen) {
  const when = new Date(event.atMs);
  return make('details', {open: isOpen && 'open'},
    make('summary', {},
      make('b', {}, event.title ?? `${event.subject} ${event.kind}: ${event.change}`),
      make('time', {datetime: when.toISOString()}, when.toLocaleString()),
      make('div', {class: 'quiet'}, event.summary ?? '')),
    make('ol', {}, event.steps.map(step => make('li', {class: step.turn ? 'turn' : ''},
      make('span', {}, '+' + span(step.afterMs)), make('span', {}, step.text)))),
    make('small', {}, event.version ? 'topology ' + event.version : ''));
}

/** Returns the elements of the history. A sentinel of release 0.7 reports only failovers. */
export function changes(news) {
  const events = news.events ?? news.failovers;
  const opened = events.find(event => event.steps.length);
  return events.length ? events.map(event => record(event, event === opened)) : [make('p', {class: 'quiet'}, 'No changes recorded')];
}
