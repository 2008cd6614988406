package io.vedette.node.subsystem.transaction.workspace;

import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.subsystem.transaction.message.ActionResult.Executed;
import io.vedette.node.subsystem.transaction.message.Call;
import io.vedette.node.subsystem.transaction.message.CommitEffect;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.listener.AccessListener;
import io.vedette.store.keyspace.listener.ExpiryListener;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Collects the effects of one command that runs on private versions: its expired keys, its keyspace
 * events, and what it would append to the replication stream.
 */
final class EffectRecorder implements ExpiryListener, KeyspaceEvents.Filter, AccessListener {
  private final Keyspace committed;
  private final Commands commands;
  private final KeyspaceEvents events;
  private List<CommitEffect> effects = new ArrayList<>();

  /** The running command if it has keys of other shards; otherwise null. */
  private Execution spanning;

  private boolean hasSilentChange;

  EffectRecorder(Keyspace committed, Commands commands, KeyspaceEvents events) {
    this.committed = committed;
    this.commands = commands;
    this.events = events;
  }

  void begin(Execution spanningCommand) {
    effects = new ArrayList<>();
    spanning = spanningCommand;
    hasSilentChange = false;
  }

  @Override
  public void onExpired(int database, byte[] key) {
    String name = committed.lazyFree().expired ? "UNLINK" : "DEL";
    add(key, database, new RespArrayBuilder().add(name).add(key));
    addEvent(EventClass.EXPIRED, "expired", database, key, List.of());
  }

  @Override
  public void onPartsExpired(int database, byte[] key, List<byte[]> fields, boolean isEmpty) {
    RespArrayBuilder words = new RespArrayBuilder().add(fields.isEmpty() ? "DEL" : "HDEL").add(key);
    fields.forEach(words::add);
    add(key, database, words);
    addEvent(EventClass.HASH, "hexpired", database, key, fields);
    if (isEmpty) {
      addEvent(EventClass.GENERIC, "del", database, key, List.of());
    }
  }

  private void add(byte[] key, int database, RespArrayBuilder words) {
    effects.add(
        new CommitEffect(
            RespArrayBuilder.text(key), new Operation(true, database, words.toBytes())));
  }

  private void addEvent(
      EventClass ofClass, String event, int database, byte[] key, List<byte[]> subkeys) {
    if (events.wants(ofClass)) {
      effects.add(
          new CommitEffect(
              RespArrayBuilder.text(key),
              CommitAnnotations.event(
                  event, database, key, events.wantsSubkeys() ? subkeys : List.of())));
    }
  }

  @Override
  public boolean intercepts(
      EventClass ofClass, String event, int database, byte[] key, List<byte[]> subkeys) {
    // A stub may cause the wrong events, so the key's own shard derives them from the effect for
    // that key.
    if (spanning == null || !spanning.hasEffectsPerKey()) {
      addEvent(ofClass, event, database, key, subkeys);
    }
    return true;
  }

  @Override
  public void onSilentChange(byte[] bytes, int offset, int length) {
    hasSilentChange = true;
  }

  /** Returns the result of a command that lacks keys, and will run again. */
  Executed withMissing(List<DatabaseKey> missing) {
    effects.removeIf(effect -> CommitAnnotations.isKeyMiss(effect.operation()));
    return new Executed(new byte[0], effects, false, missing);
  }

  /**
   * Returns the result of a command that has run.
   *
   * @param restore returns the effect that sets each written key to its new value
   */
  Executed finish(Execution x, Call call, byte[] reply, Supplier<List<CommitEffect>> restore) {
    boolean hasChanges = x.changes() > 0 || x.isReplicated() || hasSilentChange;
    if (x.isReplicated() || hasSilentChange) {
      // The replication stream has no effect commands for a Pub/Sub message or for a consumer
      // group's delivery counts. These commands are deterministic, so the commit executes them
      // again.
      effects =
          List.of(new CommitEffect(null, new Operation(false, call.database(), call.toResp())));
    } else if (hasChanges && spanning == null) {
      effects.add(new CommitEffect(null, new Operation(true, call.database(), effectOf(x, call))));
    } else if (hasChanges) {
      List<CommitEffect> perKey = x.hasOwnEffects() ? perKey(x, call) : null;
      effects.addAll(perKey == null ? restore.get() : perKey);
    }
    return new Executed(reply, effects, hasChanges, List.of());
  }

  private byte[] effectOf(Execution x, Call call) {
    if (x.hasOwnEffects()) {
      return x.effects().written().toByteArray();
    }
    // The replication stream uses a renamed command's original name.
    String name = commands.originalName(x.spec());
    if (name == null) {
      return call.toResp();
    }
    RespArrayBuilder words = new RespArrayBuilder().add(name);
    call.words().stream().skip(1).forEach(words::add);
    return words.toBytes();
  }

  /** Splits a command's effects by key; returns null if one of them has several keys. */
  private List<CommitEffect> perKey(Execution x, Call call) {
    CommandBatch all = InternalCommands.parse(effectOf(x, call));
    List<CommitEffect> split = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      int[] keys = commands.resolve(all, i).keysIn(all, i, 0);
      if (keys.length != 1) {
        return null;
      }
      byte[] effect = Arrays.copyOfRange(all.bytes(), all.rawStart(i), all.rawEnd(i));
      split.add(
          new CommitEffect(
              RespArrayBuilder.text(all.bytes(), all.offset(i, keys[0]), all.length(i, keys[0])),
              new Operation(
                  true,
                  call.database(),
                  x.hasEffectsPerKey() ? CommitAnnotations.withOwnEvents(effect) : effect)));
    }
    return split;
  }
}
