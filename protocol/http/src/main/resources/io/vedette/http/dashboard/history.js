import {make, show, span} from './draw.js';

const ROUTINE_KINDS = ['handover', 'voter', 'member', 'slots'];

const titleOf = event => `${event.subject} ${event.kind}: ${event.change}`;

/** An outage keeps its key when further proxies report it. */
const keyOf = event => event.version + (event.kind === 'outage' ? '' : ' ' + titleOf(event));

function summary(title, atMs, text) {
  const when = new Date(atMs);
  return make('summary', {}, make('b', {}, title), make('time', {datetime: when.toISOString()}, when.toLocaleString()),
    make('div', {class: 'quiet'}, text));
}

function entry(event, openKeys) {
  return make('details', {'data-key': keyOf(event), open: openKeys.has(keyOf(event)) && 'open'},
    summary(titleOf(event), event.atMs, event.summary),
    make('ol', {}, event.steps.map(step => make('li', {class: step.turn ? 'turn' : ''},
      make('span', {}, '+' + span(step.afterMs)), make('span', {}, step.text)))),
    make('small', {}, 'topology ' + event.version));
}

/** Shows the events, newest first, with consecutive routine changes in one group. The entries that are open stay open. */
export function showHistory(parent, events) {
  const keysOf = selector => new Set([...parent.querySelectorAll(selector)].map(details => details.dataset.key));
  const openKeys = keysOf('[open]');
  const visibleKeys = keysOf(':scope > [open], :scope > [open] > details');
  const failover = events.find(event => event.kind === 'failover');
  if (failover && !parent.hasChildNodes()) openKeys.add(keyOf(failover));
  const groups = [];
  events.forEach((event, i) => {
    if ([event, events[i - 1]].every(each => ROUTINE_KINDS.includes(each?.kind))) groups.at(-1).push(event);
    else groups.push([event]);
  });
  show(parent, groups.length ? groups.map(group => group.length === 1 ? entry(group[0], openKeys)
    : make('details', {'data-key': 'since ' + keyOf(group.at(-1)), open: group.some(each => visibleKeys.has(keyOf(each))) && 'open'},
      summary(group.length + ' routine changes', group[0].atMs, 'latest: ' + titleOf(group[0])),
      group.map(event => entry(event, openKeys)))) : [make('p', {class: 'quiet'}, 'No changes recorded')]);
}
