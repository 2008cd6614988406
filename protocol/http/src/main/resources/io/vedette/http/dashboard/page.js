import {bar, bytes, chart, make, number, show, span} from './draw.js';
import {changes} from './history.js';

const EVERY_MS = 1000;
const SLOW_EVERY_MS = 3000;
const PATIENCE_MS = 4000;
const SLOW_SHOWN = 10;
const STALLS_SHOWN = 3;
const STALL_MICROS = 1e6;
const HOT_KEYS_SHOWN = 5;
const LONG_COMMAND = 140;
const MEASURES = ['reads', 'writes', 'received', 'sent'];
const at = id => document.getElementById(id);

/** Per-second rates of all nodes, kept in the browser because a node's history is lost when it stops. */
const past = {interval: 0, everyMs: 0, nodes: 0};

function remember(news) {
  // During an upgrade, the nodes of release 0.8 have a shorter interval and are left out.
  const everyMs = Math.max(past.everyMs, ...Object.values(news.use).map(node => node.everyMs));
  const nodes = Object.values(news.use).filter(node => node.everyMs === everyMs);
  if (!nodes.length) return;
  // A node that answers late brings its past with it.
  if (everyMs !== past.everyMs || nodes.length > past.nodes) Object.assign(past, {interval: 0, nodes: nodes.length});
  past.everyMs = everyMs;
  const interval = Math.floor(news.nowMs / past.everyMs);
  const added = past.interval ? interval - past.interval : Infinity;
  for (const measure of MEASURES) {
    const sums = nodes[0][measure].map((_, i) => nodes.reduce((sum, node) => sum + node[measure][i], 0));
    const kept = past[measure] || [];
    past[measure] = added >= sums.length ? sums : kept.slice(added).concat(added ? sums.slice(-added) : []);
  }
  past.interval = interval;
}

/** Returns the time since the first sample, in whole minutes from 2 to 60. */
function spanWithData(service) {
  const first = service?.clients.findIndex(count => count !== null) ?? -1;
  const ageMs = first < 0 ? 0 : (service.clients.length - first) * service.everyMs;
  return service ? Math.min(60, Math.max(2, Math.ceil(ageMs / 60000))) * 60000 : 3600000;
}

/** A sentinel of release 0.8 sends no marks and no service history, and such a node no disk space. */
function charts(news) {
  remember(news);
  const axis = {
    nowMs: news.nowMs,
    spanMs: Number(at('span').value) || spanWithData(news.service),
    marks: (news.marks ?? news.failovers).map(({atMs, durationMs, text, title}) =>
      ({agoMs: news.nowMs - atMs, durationMs, text: new Date(atMs).toLocaleTimeString() + ' ' + (text ?? title)}))};
  const plot = (id, source, names, format, summarize) => show(at(id), source
    ? chart(Object.entries(names).map(([name, field]) => ({name, points: source[field]})), source.everyMs, format, axis, summarize)
    : [make('p', {class: 'quiet'}, 'No metrics received yet')]);
  const perSecond = format => value => format(value) + '/s';
  const rates = past.interval ? past : undefined;
  const [fullest, node] = Object.entries(news.use).filter(([, node]) => node.disk)
    .sort(([, one], [, other]) => one.disk.freeBytes.at(-1) - other.disk.freeBytes.at(-1))[0] ?? [];
  plot('latency', news.service, {p50: 'p50Micros', p99: 'p99Micros'}, micros => span(micros / 1000));
  plot('errors', news.service, {'failed in total': 'failedCommands'}, number, points => points.reduce((sum, count) => sum + count, 0));
  plot('clients', news.service, {connected: 'clients'}, number);
  plot('commands', rates, {reads: 'reads', writes: 'writes'}, perSecond(number));
  plot('network', rates, {received: 'received', sent: 'sent'}, perSecond(bytes));
  plot('disk', node?.disk, {[fullest]: 'freeBytes'}, bytes);
}

function memory(news) {
  const nodes = news.processes.filter(process => process.role === 'node');
  show(at('memory'), nodes.map(({name}) => {
    const node = news.use[name];
    if (!node) return make('li', {}, make('b', {}, name), make('span', {class: 'quiet'}, 'not responding'), bar(0));
    const limit = node.limitBytes ?? node.maxBytes;
    const part = limit ? node.usedBytes / limit : 0;
    return make('li', {},
      make('b', {}, name),
      make('span', {}, bytes(node.usedBytes), make('small', {}, limit ? ' of ' + bytes(limit) : ' of data')),
      bar(part, part > 0.9 ? 'tight' : ''),
      make('small', {}, 'RSS ' + bytes(node.residentBytes) + ' of ' + bytes(node.machineBytes) + ' RAM',
        node.disk ? ', ' + bytes(node.disk.freeBytes.at(-1)) + ' free on disk' : '',
        node.evictedKeys ? ', ' + number(node.evictedKeys) + ' keys evicted' : ''));
  }));
}

function copy(shard, copy, use) {
  const isMaster = copy.node === shard.master;
  const kind = copy.down ? 'down' : copy.trouble || use?.isAlone ? 'warn' : isMaster ? 'master' : 'replica';
  const lag = copy.lag > 0 ? bytes(copy.lag) + ' behind' : 'in sync';
  const text = copy.down ? (isMaster ? 'master, down' : 'down')
    : copy.trouble || (isMaster ? shard.doing || 'master' : lag);
  return make('li', {class: kind}, make('b', {}, copy.node), make('span', {}, text,
    use?.lostWrites ? make('small', {title: 'Use vedette lost-writes to inspect or replay them'},
      ', ' + number(use.lostWrites) + ' lost writes saved') : undefined,
    use?.isAlone ? make('small', {title: 'All replicas are out of sync, so only this copy has the latest writes'},
      ', no redundancy') : undefined,
    use?.confirmsLess ? make('small', {title: 'Too few replicas or disks are responding, so the confirm-fallback policy applies'},
      ', write confirmation degraded') : undefined));
}

function shards(news) {
  const rules = news.placementRules ?? [];
  at('together').hidden = rules.length === 0;
  at('together').textContent = `Keys kept together: ${rules.join(', ')}`;
  const order = news.processes.map(process => process.name);
  show(at('shards'), news.shards.map(shard => {
    const master = news.use[shard.master]?.copies[shard.name];
    const facts = master
      ? [number(master.keys) + ' keys', bytes(master.usedBytes), number(master.perSecond) + '/s',
        ...Object.entries(master.backlogMs ?? {}).map(([job, ms]) => job.replace('_', ' ') + ' backlog ' + span(ms))].join(' · ')
      : 'slots ' + shard.slots;
    const symptoms = [
      shard.p99Micros && 'p99 ' + span(shard.p99Micros / 1000),
      shard.oldestWaitMs >= 1000 && 'a command waits for ' + span(shard.oldestWaitMs),
      shard.failedCommands && number(shard.failedCommands) + ' failed so far'].filter(Boolean);
    const copies = [...shard.copies].sort((one, other) => order.indexOf(one.node) - order.indexOf(other.node));
    return make('li', {},
      make('h3', {}, shard.name),
      make('p', {class: 'quiet'}, [facts, ...symptoms].join(' · ')),
      news.mayHandOver ? make('button', {type: 'button', 'data-shard': shard.name, disabled: Boolean(shard.doing) && 'disabled',
        'aria-label': 'Hand over ' + shard.name + ' to a replica'}, 'Hand over') : undefined,
      make('ul', {'aria-label': 'copies of ' + shard.name}, copies.map(each =>
        copy(shard, each, news.use[each.node]?.copies[shard.name]))));
  }));
}

/** Not drawn anew while somebody is about to change it. */
function size(news) {
  const now = {shards: news.shards.length, replicas: news.replicas};
  if (!news.mayHandOver || now.replicas === undefined || at('size').contains(document.activeElement)) return;
  show(at('size'), Object.entries(now).map(([name, value]) => make('label', {}, name,
    make('input', {type: 'number', min: name === 'shards' ? 1 : 0, name, value, 'data-now': value}),
    make('button', {type: 'button', 'data-size': name}, 'Apply'))));
}

function moves(news) {
  show(at('moves'), (news.moves ?? []).filter(move => move.phase !== 'planned').map(move => make('li', {},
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
  return make('li', {},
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

async function slow() {
  try {
    const answer = await fetch('slow.json', {signal: AbortSignal.timeout(PATIENCE_MS)});
    if (!answer.ok) throw new Error(await answer.text());
    const entries = Object.values(await answer.json()).flat();
    hotKeys(entries);
    const commands = entries.filter(entry => 'command' in entry).sort((one, other) => other.atMs - one.atMs);
    const stalls = commands.filter(entry => !entry.waitedFor && entry.tookMicros >= STALL_MICROS).slice(0, STALLS_SHOWN);
    const latest = commands.filter((entry, i) => i < SLOW_SHOWN || stalls.includes(entry));
    const longest = Math.max(...latest.map(entry => entry.tookMicros));
    show(at('slow'), latest.length ? [make('ul', {}, latest.map(entry => slowCommand(entry, longest)))]
      : [make('p', {class: 'quiet'}, 'No command has exceeded slowlog-log-slower-than')]);
  } catch (error) {
    show(at('slow'), [make('p', {class: 'quiet'}, 'Cannot load the slow log: ' + error.message)]);
  }
}

/** Groups the items by a key, in the order of their first appearance. */
function groupsOf(items, keyOf) {
  const groups = new Map();
  for (const item of items) groups.set(keyOf(item), [...groups.get(keyOf(item)) ?? [], item]);
  return [...groups.values()];
}

/** Shows one banner for each cause, with its consequences. A sentinel of release 0.7 sends only sentences. */
function problems(news) {
  const all = (news.problems ?? news.troubles.map(cause => ({cause, severity: 'critical'})))
    .map((problem, i) => ({...problem, root: news.rootCauses?.[i] ?? problem.code}));
  show(at('troubles'), groupsOf(all, ({root}) => root).map(related =>
    make('li', {class: related.some(({severity}) => severity === 'critical') ? 'critical' : 'warning'},
      groupsOf(related, ({code, remedy}) => code + ' ' + remedy).map(group => {
        const {code, severity, remedy, root} = group[0];
        return make('div', {class: code !== root && 'consequence'}, group.map(({cause}) => make('p', {}, cause)),
          code && make('small', {}, make('code', {}, code), ' (' + severity + '): ' + remedy));
      }))));
  if (!all.length) return state('Healthy', 'well');
  state(all.length + (all.length > 1 ? ' problems' : ' problem'), all.some(({severity}) => severity === 'critical') ? 'bad' : 'warn');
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

async function look() {
  try {
    const answer = await fetch('cluster.json', {signal: AbortSignal.timeout(PATIENCE_MS)});
    if (!answer.ok) throw new Error(await answer.text());
    const news = await answer.json();
    const wrong = news.troubles.length;
    at('database').textContent = news.database;
    document.title = (wrong ? '(' + wrong + ') ' : '') + news.database + ' – Vedette';
    show(at('source'), [
      make('span', {}, 'reported by ' + news.from), make('span', {}, 'epoch ' + news.epoch),
      make('span', {}, 'backups: ' + (news.backups ?? 'off')),
      ...(news.site ? [make('span', {}, 'site: ' + news.site)] : []),
      news.user ? make('span', {}, 'user ' + news.user) : make('a', {href: 'login'}, 'log in')]);
    problems(news);
    at('survives').textContent = news.survives?.length ? 'Survives ' + news.survives.join('; ') + '.' : '';
    charts(news);
    memory(news);
    size(news);
    shards(news);
    moves(news);
    show(at('failovers'), changes(news));
    processes(news);
    at('main').className = '';
    if (!news.maySeeCommands) {
      for (const id of ['slow', 'hot']) show(at(id), [make('p', {class: 'quiet'}, 'Log in as a user with permission to run SLOWLOG GET')]);
    } else if (Date.now() - slowAskedMs >= SLOW_EVERY_MS) {
      slowAskedMs = Date.now();
      slow();
    }
  } catch (error) {
    state('Update failed: ' + error.message.trim(), 'bad');
    at('main').className = 'old';
  }
  setTimeout(look, document.hidden ? 10 * EVERY_MS : EVERY_MS);
}

async function post(path) {
  try {
    const answer = await fetch(path, {method: 'POST'});
    const text = (await answer.text()).trim();
    if (!answer.ok) alert(text);
  } catch (error) {
    alert('The request failed: ' + error.message);
  }
}

at('size').addEventListener('click', event => {
  const name = event.target.dataset.size;
  if (!name) return;
  const field = event.target.parentElement.querySelector('input');
  event.target.blur();
  if (field.value === field.dataset.now || !confirm('Change the number of ' + name + ' from ' + field.dataset.now + ' to ' + field.value + '?')) return;
  post('resize?name=' + name + '&value=' + encodeURIComponent(field.value));
});

at('shards').addEventListener('click', event => {
  const shard = event.target.dataset.shard;
  if (!shard || !confirm('Hand ' + shard + ' over to a replica? Commands to this shard will pause briefly.')) return;
  post('handover?shard=' + encodeURIComponent(shard));
});

look();
