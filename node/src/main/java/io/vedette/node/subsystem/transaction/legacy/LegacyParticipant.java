package io.vedette.node.subsystem.transaction.legacy;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.engine.execution.ReplicationStreamExecutor;
import io.vedette.node.subsystem.transaction.message.Action;
import io.vedette.node.subsystem.transaction.message.Action.Apply;
import io.vedette.node.subsystem.transaction.message.Action.Execute;
import io.vedette.node.subsystem.transaction.message.Action.Fetch;
import io.vedette.node.subsystem.transaction.message.Action.Reset;
import io.vedette.node.subsystem.transaction.message.ActionResult;
import io.vedette.node.subsystem.transaction.message.ActionResult.Executed;
import io.vedette.node.subsystem.transaction.message.Call;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Abort;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Commit;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Committed;
import io.vedette.node.subsystem.transaction.message.PeerMessage.LockRequest;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Refused;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Request;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Response;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Voted;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.node.subsystem.transaction.workspace.MemoryReservation;
import io.vedette.node.subsystem.transaction.workspace.PrivateExecutor;
import io.vedette.node.subsystem.transaction.workspace.Workspace;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.transaction.LockScope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Serves the requests of one transaction in place of a participant of release 0.5. It has that
 * participant lock the keys and ship their values, and executes the commands on a mirror of them.
 */
final class LegacyParticipant {
  private static final Set<String> NEED_NO_VALUE = Set.of("del", "unlink", "mset");

  private final LegacyPeers peers;
  private final String shard;
  private final String id;
  private final Keyspace mirror;
  private final ReplicationStreamExecutor loader;
  private final PrivateExecutor executor;
  private final MemoryReservation memory;
  private final Workspace workspace;

  /** The keys in the mirror; true for a stub. */
  private final Map<DatabaseKey, Boolean> mirrored = new HashMap<>();

  private final Set<Prepare.Query> answered = new HashSet<>();
  private final Map<Integer, Long> sizes = new HashMap<>();
  private final Set<String> lockedKeys = new LinkedHashSet<>();

  /** Requests, and the read-only commit that may follow them. */
  private final ArrayDeque<PeerMessage> queued = new ArrayDeque<>();

  private List<ActionResult> results = new ArrayList<>();
  private LockRequest lock;
  private boolean isWholeShard;
  private boolean hasLock;
  private int preparedSequence = -1;
  private long mirrorBytes;
  private boolean lacksMemory;

  /** The prepare message that the participant has not answered yet; null if there is none. */
  private Prepare outstanding;

  LegacyParticipant(LegacyPeers peers, String shard, String id) {
    ShardCopyContext copy = peers.copy();
    this.peers = peers;
    this.shard = shard;
    this.id = id;
    this.mirror = new Keyspace(copy.keyspace().databases(), copy.random(), (_, _) -> {});
    mirror.expiryPolicy(ExpiryPolicy.HIDE);
    this.loader =
        new ReplicationStreamExecutor(mirror, copy.commands(), copy.server(), copy.clock());
    this.executor = peers.executor().get().on(mirror);
    this.memory = new MemoryReservation(peers.memory());
    this.workspace =
        new Workspace(
            key -> key.database() == Workspace.FLUSHED || mirrored.containsKey(key), memory);
  }

  void add(PeerMessage message) {
    queued.add(message);
    serve(() -> {});
  }

  void onPrepared(Prepared answer) {
    if (outstanding != null) {
      serve(() -> load(answer));
    }
  }

  private void load(Prepared answer) {
    Prepare prepare = outstanding;
    outstanding = null;
    lacksMemory = answer.lacksMemory();
    answered.addAll(prepare.queries());
    sizes.putAll(answer.sizes());
    answer.values().forEach(value -> load(value, prepare.ship().getOrDefault(value.key(), false)));
    answer.listed().stream()
        .filter(stub -> !mirrored.containsKey(stub.key()))
        .forEach(stub -> load(stub, true));
  }

  private void load(KeyValue value, boolean isStub) {
    mirrorBytes +=
        value.payload().length
            + MemoryReservation.ofDecoded(DumpPayload.compressedStringLength(value.payload()));
    memory.cover(mirrorBytes);
    mirrored.put(value.key(), isStub && value.expiresAtMs() != KeyValue.ABSENT);
    loader.executeWithoutExpiry(
        InternalCommands.parse(value.toCommand()), 0, value.key().database());
  }

  private void serve(Runnable first) {
    try {
      first.run();
      while (outstanding == null && !queued.isEmpty()) {
        if (queued.element() instanceof Request request) {
          serve(request);
        } else {
          finishRead((Commit) queued.remove());
        }
      }
    } catch (TransactionAbort e) {
      queued.clear();
      peers.link().deliver(shard, new Refused(id, e.failure()));
    }
  }

  /** Takes one step: sends a prepare, performs an action, or responds. */
  private void serve(Request request) {
    List<Action> rest = request.actions().subList(results.size(), request.actions().size());
    boolean needsPrepare =
        request.lock() != null || request.commitBytes() > MemoryReservation.FREE_BYTES;
    if (needsPrepare && preparedSequence < request.sequence()
        || !rest.isEmpty()
            && !(missingValues(rest.subList(0, 1)).isEmpty()
                && missingQueries(rest.getFirst()).isEmpty())) {
      prepare(
          request,
          missingValues(rest),
          rest.isEmpty() ? List.of() : missingQueries(rest.getFirst()));
    } else if (!rest.isEmpty()) {
      perform(request, rest.getFirst());
    } else {
      queued.remove();
      peers
          .link()
          .deliver(
              shard,
              new Response(id, request.sequence(), 0, lacksMemory, Optional.empty(), results));
      results = new ArrayList<>();
      if (lock.scope().isExclusive()) {
        peers.link().deliver(shard, new Voted(id, request.sequence()));
      }
    }
  }

  private void prepare(
      Request request, Map<DatabaseKey, Boolean> ship, List<Prepare.Query> queries) {
    if (request.lock() != null) {
      lock = request.lock();
      isWholeShard |= lock.scope().isWholeShard();
      lockedKeys.addAll(lock.scope().keys());
    }
    // Only the locks before the first command are requested in shard order, and so may wait.
    Prepare.Locking locking =
        hasLock
            ? Prepare.Locking.EXTEND
            : request.timeMs() == 0 ? Prepare.Locking.WAIT : Prepare.Locking.TRY;
    LockScope scope =
        new LockScope(isWholeShard ? Set.of() : lockedKeys, lock.scope().isExclusive());
    long redirectAboveBytes = ship.isEmpty() ? -request.commitBytes() : Long.MAX_VALUE;
    outstanding =
        new Prepare(
            scope,
            locking,
            request.policy(),
            ship,
            redirectAboveBytes,
            hasLock ? "" : lock.watchToken(),
            lock.handovers(),
            queries);
    hasLock = true;
    preparedSequence = request.sequence();
    peers.link().send(shard, outstanding.toMessage(id));
  }

  private void perform(Request request, Action action) {
    Action whole =
        action instanceof Execute execute && nameOf(execute).equals("scan")
            ? inOnePage(execute.call())
            : action;
    ActionResult result = executor.perform(workspace, whole, request.timeMs());
    if (result instanceof Executed executed && action instanceof Execute execute) {
      Map<DatabaseKey, Boolean> ship = new LinkedHashMap<>();
      // MOVE and COPY need the same name in another database.
      executed.missing().stream()
          .filter(key -> lockedKeys.contains(key.name()))
          .forEach(key -> addIfMissing(ship, key, false));
      if (!ship.isEmpty() && executed.effects().isEmpty()) {
        prepare(request, ship, List.of());
        return;
      }
      result = nameOf(execute).equals("dbsize") ? withAllKeys(executed, execute.call()) : result;
    }
    results.add(result);
  }

  /** The mirror has its own cursors, so a scan must not outlive it. */
  private static Execute inOnePage(Call scan) {
    List<byte[]> words = new ArrayList<>(scan.words());
    words.set(1, RespArrayBuilder.bytes("0"));
    words.addAll(List.of(RespArrayBuilder.bytes("COUNT"), RespArrayBuilder.bytes("1000000000")));
    return new Execute(scan.withArguments(words));
  }

  private Executed withAllKeys(Executed dbsize, Call call) {
    int source = workspace.sourceOf(call.database());
    long others =
        source == Workspace.FLUSHED ? 0 : sizes.get(source) - mirror.database(source).size();
    long count = others + Decimal.parse(dbsize.reply(), 1, dbsize.reply().length - 3);
    return Executed.replying(RespArrayBuilder.bytes(":" + count + "\r\n"));
  }

  private CommandSpec specOf(CommandBatch batch) {
    return peers.copy().commands().resolveNamed(batch, 0);
  }

  private String nameOf(Execute execute) {
    return specOf(execute.call().toBatch()).name();
  }

  private Map<DatabaseKey, Boolean> missingValues(List<Action> actions) {
    Map<DatabaseKey, Boolean> ship = new LinkedHashMap<>();
    for (Action action : actions) {
      switch (action) {
        case Fetch fetch -> addIfMissing(ship, fetch.key(), false);
        case Execute execute -> {
          CommandBatch batch = execute.call().toBatch();
          CommandSpec spec = specOf(batch);
          for (int position : spec.keysIn(batch, 0, 0)) {
            DatabaseKey key =
                new DatabaseKey(execute.call().database(), execute.call().text(position));
            if (execute.inputs().stream()
                .noneMatch(input -> input.key().name().equals(key.name()))) {
              addIfMissing(ship, key, NEED_NO_VALUE.contains(spec.name()));
            }
          }
        }
        // The keys of an operation were fetched for the command that it comes from.
        case Apply _, Reset _ -> {}
      }
    }
    return ship;
  }

  private void addIfMissing(
      Map<DatabaseKey, Boolean> ship, DatabaseKey key, boolean needsTypeOnly) {
    DatabaseKey source = new DatabaseKey(workspace.sourceOf(key.database()), key.name());
    Boolean isStub = mirrored.get(source);
    if (source.database() != Workspace.FLUSHED && (isStub == null || isStub && !needsTypeOnly)) {
      ship.merge(source, needsTypeOnly, Boolean::logicalAnd);
    }
  }

  private List<Prepare.Query> missingQueries(Action action) {
    if (!(action instanceof Execute execute)) {
      return List.of();
    }
    Call call = execute.call();
    CommandSpec spec = specOf(call.toBatch());
    int source = workspace.sourceOf(call.database());
    if (!spec.isForAllKeys() || spec.isWrite() || source == Workspace.FLUSHED) {
      return List.of();
    }
    Prepare.Query query =
        new Prepare.Query(source, spec.name().equals("dbsize") ? null : call.keyPattern());
    return answered.contains(query) ? List.of() : List.of(query);
  }

  private void finishRead(Commit commit) {
    if (lock.scope().isExclusive()) {
      // The lock is prepared, so it was held throughout.
      peers.link().send(shard, new Abort(id));
      peers.link().deliver(shard, new Committed(id, List.of()));
    } else {
      peers.link().send(shard, commit);
    }
    peers.close(shard, id);
  }

  void close() {
    queued.clear();
    outstanding = null;
    workspace.clear();
    mirror.clear();
    memory.release();
  }
}
