import {bar, bytes, chart, make, number, show, span} from './draw.js';
import {showHistory} from './history.js';

const EVERY_MS = 1000;
const SLOW_EVERY_MS = 3000;
const TIMEOUT_MS = 4000;
const EDIT_KEPT_MS = 5000;
const SLOW_SHOWN = 10;
const STALLS_SHOWN = 3;
const STALL_MICROS = 1e6;
const HOT_KEYS_SHOWN = 5;
const LONG_COMMAND = 140;
const MEASURES = ['reads', 'writes', 'received', 'sent', 'hits', 'misses', 'evictions'];
const at = id => document.getElementById(id);
const sum = numbers => numbers.reduce((total, each) => total + each, 0);
const noun = (count, name) => count + ' ' + name + (count === 1 ? '' : 's');

/** The sums of all nodes, kept in the browser because a node's history is lost when it stops. */
const past = {interval: 0, everyMs: 0, nodes: 0};

function remember(news) {
  const nodes = Object.values(news.use);
  if (!nodes.length) return;
  // A node that answers late brings its past with it.
  if (nodes.length > past.nodes) Object.assign(past, {interval: 0, everyMs: nodes[0].everyMs, nodes: nodes.length});
  const interval = Math.floor(news.nowMs / past.everyMs);
  const added = past.interval ? interval - past.interval : Infinity;
  for (const measure of MEASURES) {
    // A node of release 0.10 sends no hits, misses or evictions.
    const sums = nodes[0].reads.map((_, i) => sum(nodes.map(node => node[measure]?.[i] ?? 0)));
    past[measure] = added >= sums.length ? sums : past[measure].slice(added).concat(added ? sums.slice(-added) : []);
  }
  past.interval = interval;
  past.hitPercent = past.hits.map((hits, i) => hits + past.misses[i] ? 100 * hits / (hits + past.misses[i]) : null);
}

/** Returns the time since the first sample, in whole minutes from 2 to 60. */
function spanWithData(service) {
  const first = service.clients.findIndex(count => count !== null);
  const ageMs = first < 0 ? 0 : (service.clients.length - first) * service.everyMs;
  return Math.min(60, Math.max(2, Math.ceil(ageMs / 60000))) * 60000;
}

function charts(news) {
  remember(news);
  const axis = {
    nowMs: news.nowMs,
    spanMs: Number(at('span').value) || spanWithData(news.service),
    marks: news.marks.map(({atMs, durationMs, text}) =>
      ({agoMs: news.nowMs - atMs, durationMs, text: new Date(atMs).toLocaleTimeString() + ' ' + text}))};
  const plot = (id, source, names, format, summarize) => show(at(id), source
    ? chart(Object.entries(names).map(([name, field]) => ({name, points: source[field]})), source.everyMs, format, axis, summarize)
    : [make('p', {class: 'quiet'}, 'No metrics received yet')]);
  const perSecond = format => value => format(value) + '/s';
  const rates = past.interval ? past : undefined;
  const nodes = Object.entries(news.use).map(([name, node]) => ({name, ...node}));
  const [fullest] = nodes.toSorted((one, other) => one.disk.freeBytes.at(-1) - other.disk.freeBytes.at(-1));
  const [largest] = nodes.filter(node => node.memoryBytes).sort((one, other) => other.usedBytes - one.usedBytes);
  const used = largest && {...largest, points: [...largest.memoryBytes.slice(0, -1).map(point => point || null), largest.usedBytes]};
  plot('latency', news.service, {p50: 'p50Micros', p99: 'p99Micros'}, micros => span(micros / 1000));
  plot('errors', news.service, {'failed in total': 'failedCommands'}, number, sum);
  plot('clients', news.service, {connected: 'clients'}, number);
  plot('commands', rates, {reads: 'reads', writes: 'writes'}, perSecond(number));
  plot('network', rates, {received: 'received', sent: 'sent'}, perSecond(bytes));
  plot('hits', rates, {'of key lookups': 'hitPercent'}, percent => Number(percent.toFixed(1)) + '%');
  plot('used', used, {[used?.name]: 'points'}, bytes);
  plot('evictions', rates, {'keys in total': 'evictions'}, number, sum);
  plot('disk', fullest?.disk, {[fullest?.name]: 'freeBytes'}, bytes);
}

function memory(news) {
  const nodes = news.processes.filter(process => process.role === 'node');
  show(at('memory'), nodes.map(({name}) => {
    const node = news.use[name];
    if (!node) return make('li', {}, make('b', {}, name), make('span', {class: 'quiet'}, 'not responding'), bar(0));
    const limit = node.limitBytes;
    const part = limit ? node.usedBytes / limit : 0;
    return make('li', {},
      make('b', {}, name),
      make('span', {}, bytes(node.usedBytes), make('small', {}, limit ? ' of ' + bytes(limit) : ' of data')),
      bar(part, part > 0.9 ? 'tight' : ''),
      make('small', {}, 'RSS ' + bytes(node.residentBytes) + ' of ' + bytes(node.machineBytes) + ' RAM',
        ', ' + bytes(node.disk.freeBytes.at(-1)) + ' free on disk',
        node.evictedKeys ? ', ' + number(node.evictedKeys) + ' keys evicted' : ''));
  }));
}

function copy(news, shard, copy) {
  const use = news.use[copy.node]?.copies[shard.name];
  const isMaster = copy.node === shard.master;
  // In a handover or a reshard, a copy briefly has no lease or link. The sentinel reports a problem if that lasts.
  const hasProblem = news.problems.some(({severity, subject}) => severity === 'critical' || [shard.name, copy.node].includes(subject));
  const trouble = hasProblem ? copy.trouble : copy.trouble && (isMaster ? 'master, getting ready' : 'connecting');
  const kind = copy.down ? 'down' : hasProblem && (trouble || use?.isAlone) ? 'warn' : isMaster ? 'master' : 'replica';
  const lag = copy.lag > 0 ? bytes(copy.lag) + ' behind' : 'in sync';
  const text = copy.down ? (isMaster ? 'master, down' : 'down') : isMaster && shard.doing ? 'changing master'
    : trouble || (isMaster ? 'master' : lag);
  return make('li', {class: kind}, make('b', {}, copy.node), make('span', {}, text,
    use?.lostWrites ? make('small', {title: 'Use vedette lost-writes to inspect or replay them'},
      ', ' + number(use.lostWrites) + ' lost writes saved') : undefined,
    use?.isAlone ? make('small', {title: 'All replicas are out of sync, so only this copy has the latest writes'},
      ', no redundancy') : undefined,
    use?.confirmsLess ? make('small', {title: 'Too few replicas or disks are responding, so the confirm-fallback policy applies'},
      ', write confirmation degraded') : undefined));
}

function shards(news) {
  const rules = news.placementRules;
  at('together').hidden = rules.length === 0;
  at('together').textContent = `Keys kept together: ${rules.join(', ')}`;
  const order = news.processes.map(process => process.name);
  show(at('shards'), news.shards.map(shard => {
    const master = news.use[shard.master]?.copies[shard.name];
    const facts = master
      ? [number(master.keys) + ' keys', bytes(master.usedBytes), number(master.perSecond) + '/s',
        master.verifiedAtMs ? 'verified ' + span(Math.max(1000, news.nowMs - master.verifiedAtMs)) + ' ago' : 'not verified yet',
        ...Object.entries(master.backlogMs).map(([job, ms]) => job.replace('_', ' ') + ' backlog ' + span(ms))].join(' · ')
      : 'slots ' + shard.slots;
    const symptoms = [
      shard.p99Micros && 'p99 ' + span(shard.p99Micros / 1000),
      shard.oldestWaitMs >= 1000 && 'a command waits for ' + span(shard.oldestWaitMs),
      shard.failedCommands && number(shard.failedCommands) + ' failed so far'].filter(Boolean);
    const copies = [...shard.copies].sort((one, other) => order.indexOf(one.node) - order.indexOf(other.node));
    return make('li', {'data-key': shard.name},
      make('h3', {}, shard.name),
      make('p', {class: 'quiet'}, [facts, ...symptoms].join(' · ')),
      // The attribute 'disabled' would take the focus away.
      news.mayHandOver ? make('button', {'data-shard': shard.name, 'aria-disabled': Boolean(shard.doing),
        'aria-label': 'Hand over ' + shard.name + ' to a replica'}, 'Hand over') : undefined,
      make('ul', {'aria-label': 'copies of ' + shard.name}, copies.map(each => copy(news, shard, each))));
  }));
}

let editedAtMs = 0;

/** An edit outlasts the focus briefly, because a phone's browser drops the focus before the button is pressed. */
function size(news) {
  for (const field of at('size').querySelectorAll('input')) {
    // A sentinel of release 0.10 reports only one permission.
    field.form.hidden = !(news.mayResize ?? news.mayHandOver);
    const value = String(field.name === 'shards' ? news.shards.length : news.replicas);
    if (field.defaultValue !== value) field.defaultValue = value;
    if (!field.form.contains(document.activeElement) && Date.now() - editedAtMs > EDIT_KEPT_MS) field.form.reset();
  }
}

function moves(news) {
  show(at('moves'), news.moves.filter(move => move.phase !== 'planned').map(move => make('li', {},
    make('b', {}, move.from + ' → ' + move.to),
    make('span', {}, move.phase + (move.keys ? ', ' + number(move.keys) + ' keys' : ''),
      make('small', {}, ' slots ' + move.slots)),
    move.phase === 'copying' && move.expectedKeys ? bar(move.keys / move.expectedKeys) : undefined)));
}

function processes(news) {
  const titles = {node: 'Nodes', proxy: 'Proxies', sentinel: 'Sentinels'};
  show(at('processes'), Object.entries(titles).map(([role, title]) => make('div', {},
    make('h3', {}, title),
    make('ul', {}, news.processes.filter(process => process.role === role).map(process =>
      make('li', {class: process.alive ? 'well' : 'down'},
        make('b', {}, process.name),
        make('span', {}, addressOf(process) + zoneOf(process) + standing(process))))))));
}

function addressOf({host, port}) {
  return (host.includes(':') ? '[' + host + ']' : host) + ':' + port;
}

function zoneOf(process) {
  return process.zone ? ', ' + process.zone : '';
}

function standing(process) {
  if (!process.alive) {
    return process.membership === 'left' ? ', stopped' : ', not responding';
  }
  return process.release ? ', ' + process.release : '';
}

function slowCommand(entry, longest) {
  const when = new Date(entry.atMs);
  const text = entry.command;
  return make('li', {'data-key': [entry.shard, entry.id, entry.atMs].join(' ')},
    make('span', {class: 'took'}, make('b', {}, span(entry.tookMicros / 1000)), bar(entry.tookMicros / longest)),
    text.length <= LONG_COMMAND ? make('code', {}, text)
      : make('details', {}, make('summary', {}, make('code', {}, text.slice(0, LONG_COMMAND) + '…')),
        make('code', {}, '…' + text.slice(LONG_COMMAND))),
    make('small', {}, [when.toLocaleTimeString(), entry.shard, entry.clientName || entry.client,
      entry.waitedFor && 'waited for ' + entry.waitedFor].filter(Boolean).join(' · ')));
}

function hotKeys(entries) {
  const lists = [['cpuMicros', micros => span(micros / 1000)], ['netBytes', bytes]].flatMap(([measure, format]) => {
    const top = entries.filter(entry => measure in entry).sort((one, other) => other[measure] - one[measure]).slice(0, HOT_KEYS_SHOWN);
    return top.map(entry => make('li', {},
      make('span', {class: 'took'}, make('b', {}, format(entry[measure])), bar(entry[measure] / Math.max(1, top[0][measure]))),
      make('code', {}, entry.key), make('small', {}, entry.shard)));
  });
  show(at('hot'), lists.length ? [make('ul', {}, lists)]
    : [make('p', {class: 'quiet'}, 'Run HOTKEYS START METRICS 2 CPU NET to measure them')]);
}

/** A relative path would keep the credentials of an address such as https://user:password@host/, which fetch refuses. */
const urlOf = path => new URL(path, location.origin + location.pathname);

async function get(path) {
  const answer = await fetch(urlOf(path), {signal: AbortSignal.timeout(TIMEOUT_MS)});
  if (!answer.ok) throw answer;
  return answer;
}

async function slow() {
  try {
    const entries = Object.values(await (await get('slow.json')).json()).flat();
    hotKeys(entries);
    const commands = entries.filter(entry => 'command' in entry).sort((one, other) => other.atMs - one.atMs);
    const stalls = commands.filter(entry => !entry.waitedFor && entry.tookMicros >= STALL_MICROS).slice(0, STALLS_SHOWN);
    const latest = commands.filter((entry, i) => i < SLOW_SHOWN || stalls.includes(entry));
    const longest = Math.max(...latest.map(entry => entry.tookMicros));
    show(at('slow'), latest.length ? [make('ul', {}, latest.map(entry => slowCommand(entry, longest)))]
      : [make('p', {class: 'quiet'}, 'No command has exceeded slowlog-log-slower-than')]);
  } catch {
    show(at('slow'), [make('p', {class: 'quiet'}, 'Cannot load the slow log; retrying')]);
  }
}

/** Follows causedBy to the problem that has no cause. A sentinel of release 0.10 does not send the field. */
function rootOf(problem, others) {
  const cause = others.find(({code, subject}) => code === problem.causedBy?.code && subject === problem.causedBy.subject);
  return cause ? rootOf(cause, others.filter(other => other !== cause)) : problem;
}

/** Shows one banner for each cause and its effects. Causes of one kind that have no effects share a banner. */
function problems(news) {
  const groupsOf = (items, keyOf) => [...Map.groupBy(items, keyOf).values()];
  const kindOf = related => related.some(({severity}) => severity === 'critical') ? 'critical' : 'warning';
  const effects = Map.groupBy(news.problems, problem => rootOf(problem, news.problems));
  const roots = [...effects.keys()];
  const lines = (related, kind) => groupsOf(related, ({code, remedy}) => code + ' ' + remedy).map(alike =>
    make('div', {class: kind}, alike.map(({cause}) => make('p', {}, cause)),
      make('small', {}, make('code', {}, alike[0].code), ' (' + alike[0].severity + '): ' + alike[0].remedy)));
  show(at('troubles'), groupsOf(roots, root => effects.get(root).length > 1 ? root : root.code).map(causes => {
    const related = causes.flatMap(root => effects.get(root));
    return make('li', {class: kindOf(related)}, lines(causes), lines(related.filter(each => !causes.includes(each)), 'consequence'));
  }));
  document.title = (roots.length ? '(' + roots.length + ') ' : '') + news.database + ' – Vedette';
  if (!roots.length) state('Healthy', 'well');
  else state(noun(roots.length, 'problem'), kindOf(news.problems) === 'critical' ? 'bad' : 'warn');
}

function state(text, kind) {
  if (at('state').textContent !== text || at('state').className !== kind) {
    at('state').textContent = text;
    const colour = {well: '%231a7f4b', warn: '%23c98a00', bad: '%23c4281c'}[kind];
    at('icon').href = `data:image/svg+xml,<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 8 8"><circle cx="4" cy="4" r="3.5" fill="${colour}"/></svg>`;
  }
  at('state').className = kind;
}

let slowAskedMs = 0;

/** The last data, with the browser's time of its arrival. */
let last;

/** The HTTP ports of the nodes that have answered so far, by name. */
const httpPorts = new Map();

/** The time of the newest history entries that are shown; empty for the latest ones. */
let untilMs = '';

function render(news) {
  Object.entries(news.use).forEach(([name, node]) => httpPorts.set(name, node.httpPort));
  at('database').textContent = news.database;
  show(at('source'), [
    make('span', {}, 'reported by ' + news.from), make('span', {}, 'epoch ' + news.epoch),
    make('span', {}, 'backups: ' + (news.backups ?? 'off')),
    ...(news.site ? [make('span', {}, 'site: ' + news.site)] : []),
    news.user ? make('span', {}, 'user ' + news.user) : make('a', {href: 'login'}, 'log in')]);
  at('survives').textContent = news.survives?.length ? 'Survives ' + news.survives.join('; ') + '.' : '';
  [problems, charts, memory, size, shards, moves, processes].forEach(panel => panel(news));
  showHistory(at('failovers'), news.events);
  // Both buttons stay while the user pages, because a button that is hidden loses the focus.
  at('pages').hidden &&= !news.olderEventsMs;
  at('older').ariaDisabled = !news.olderEventsMs;
  at('latest').ariaDisabled = !untilMs;
  if (!news.maySeeCommands) {
    for (const id of ['slow', 'hot']) show(at(id), [make('p', {class: 'quiet'}, 'Log in as a user with permission to run SLOWLOG GET')]);
  } else if (Date.now() - slowAskedMs >= SLOW_EVERY_MS) {
    slowAskedMs = Date.now();
    slow();
  }
}

/** Returns a title and an explanation. The health check needs no sentinel, so it shows which side is unreachable. */
async function explain(failure) {
  const own = last ? `${last.at} (${location.host})` : location.host;
  const others = last?.processes.filter(process => process.name !== last.at) ?? [];
  if (failure.status === 401) return ['Logged out', `${own} refuses your login. `, make('a', {href: 'login'}, 'Log in again.')];
  if (await get('health').then(() => true, () => false)) {
    const sentinels = others.filter(({role}) => role === 'sentinel').map(process => process.name + ' at ' + addressOf(process));
    return ['No sentinel answers', `${own} is running, but no sentinel answers it. Clients may still be served. Run 'vedette status',`
      + ` and check ${sentinels.join(', ') || 'the sentinels'}.`];
  }
  return [(last?.at ?? location.host) + ' is unreachable', `${own}, which serves this dashboard, does not answer. Run 'vedette status',`
    + ' or open the dashboard of another process', others.filter(({name}) => httpPorts.get(name)).map(({name, host}, i) =>
    [i ? ', ' : ': ', make('a', {href: '//' + addressOf({host, port: httpPorts.get(name)}) + '/'}, name)]), '.'];
}

async function refresh() {
  const askedUntilMs = untilMs;
  let news;
  try {
    news = await (await get('cluster.json?until=' + untilMs)).json();
  } catch (failure) {
    const [title, ...explanation] = await explain(failure);
    state(title, 'bad');
    document.title = title + ' – Vedette';
    show(at('stale'), [make('span', {}, explanation),
      make('b', {}, last ? ` The data below is ${span(Date.now() - last.arrivedMs)} old.` : ' No data has arrived yet.')]);
  }
  at('stale').hidden = Boolean(news);
  at('main').className = news ? '' : 'old';
  if (news && askedUntilMs === untilMs) render(last = {...news, arrivedMs: Date.now()});
}

function poll() {
  refresh().finally(() => setTimeout(poll, document.hidden ? 10 * EVERY_MS : EVERY_MS));
}

async function post(question, path) {
  if (!confirm(question)) return;
  const report = (text, kind) => Object.assign(at('outcome'), {textContent: text, className: kind});
  report('Sending the request…', '');
  try {
    const answer = await fetch(urlOf(path), {method: 'POST'});
    // After a timeout, the sentinel may still carry out the request.
    if (answer.status >= 500) throw answer;
    report((answer.ok ? 'Accepted: ' : 'Refused: ') + await answer.text(), answer.ok ? '' : 'bad');
  } catch {
    report('The request got no answer. Check whether it has taken effect before you repeat it.', 'bad');
  }
}

at('size').addEventListener('input', () => editedAtMs = Date.now());

at('size').addEventListener('submit', event => {
  event.preventDefault();
  const {name, value, defaultValue} = event.target.querySelector('input');
  event.target.reset();
  if (value === defaultValue) return;
  post(`Change the number of ${name} from ${defaultValue} to ${value}?`, 'resize?' + new URLSearchParams({name, value}));
});

at('shards').addEventListener('click', ({target}) => {
  const shard = target.dataset.shard;
  if (!shard || target.ariaDisabled === 'true') return;
  post(`Hand ${shard} over to a replica? Commands to this shard will pause briefly.`, 'handover?' + new URLSearchParams({shard}));
});

at('pages').addEventListener('click', ({target}) => {
  if (target.ariaDisabled !== 'false') return;
  untilMs = target === at('older') ? last.olderEventsMs : '';
  refresh();
});

poll();
