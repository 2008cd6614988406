package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.node.subsystem.transaction.message.Action.Execute;
import io.vedette.node.subsystem.transaction.message.Action.Fetch;
import io.vedette.node.subsystem.transaction.message.ActionResult.Executed;
import io.vedette.node.subsystem.transaction.message.ActionResult.Fetched;
import io.vedette.node.subsystem.transaction.message.Call;
import io.vedette.node.subsystem.transaction.message.CommitEffect;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.protocol.command.KeySpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.CommandHandler;
import io.vedette.store.command.Commands;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.type.stream.command.StreamPlaceholder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Executes a command that combines keys of several shards, such as {@code RENAME}, {@code LMOVE} or
 * {@code SORT} with patterns. It runs on the shard that has most of the data that it reads. That
 * shard gets the other values that the command reads, and only stubs of those that it does not.
 */
final class SpanningCommands {
  private final CommandDispatcher dispatcher;
  private final Commands commands;
  private final Branches branches;
  private final RemoteValues values;

  SpanningCommands(CommandDispatcher dispatcher, Commands commands) {
    this.dispatcher = dispatcher;
    this.commands = commands;
    this.branches = dispatcher.branches;
    this.values = dispatcher.values;
  }

  byte[] execute(TransactionCommand command) {
    if (command.spec().hasUndeclaredKeys() && dispatcher.steps.actor() != null) {
      // SORT checks the user's rights for its patterns, and other shards do not know the user.
      byte[] error = check(command, List.of(), commands.handler(command.spec()));
      if (error != null) {
        return error;
      }
    }
    Set<String> writeOnly = writeOnlyKeys(command);
    Set<DatabaseKey> keys = new LinkedHashSet<>();
    command.keys().forEach(key -> keys.add(command.inDatabase(key)));
    while (true) {
      Map<DatabaseKey, Branch> owners = lockAndInspect(keys);
      Set<DatabaseKey> sources = sources(command, keys, writeOnly);
      Executed result = executeAt(chooseShard(owners, sources), command, owners, sources);
      if (result.missing().isEmpty()) {
        return result.reply();
      }
      if (!keys.addAll(result.missing())) {
        throw new TransactionAbort(Failure.retry("slots are moving"));
      }
    }
  }

  /**
   * Returns the error of an XREADGROUP, or null. It must deliver nothing if one of its streams
   * lacks the group.
   */
  byte[] checkGroupRead(TransactionCommand command) {
    Set<DatabaseKey> keys = new LinkedHashSet<>();
    command.keys().forEach(key -> keys.add(command.inDatabase(key)));
    lockAndInspect(keys);
    return check(
        command, keys.stream().map(this::stubOrCopy).toList(), StreamPlaceholder::checkGroupRead);
  }

  private byte[] check(TransactionCommand command, List<KeyValue> keys, CommandHandler check) {
    return dispatcher.executor.check(
        command.call(),
        dispatcher.steps.actor(),
        keys,
        check,
        dispatcher.memory,
        branches.timeMs());
  }

  /** Returns the keys that the command overwrites or adds to without reading their content. */
  private static Set<String> writeOnlyKeys(TransactionCommand command) {
    Set<String> keys = new HashSet<>(command.keys());
    CommandBatch batch = command.call().toBatch();
    for (KeySpec spec : command.spec().keySpecs()) {
      // Redis flags the destination of SINTERSTORE as RW, although it is only overwritten.
      boolean isWriteOnly =
          spec.flags().contains("OW")
              || spec.flags().contains("insert")
              || command.spec().name().equals("sinterstore");
      if (!isWriteOnly || spec.flags().contains("access")) {
        for (int position : spec.place().in(batch, 0, 0)) {
          keys.remove(command.call().text(position));
        }
      }
    }
    return readsDestination(command) ? new HashSet<>() : keys;
  }

  /** Whether a pattern of SORT, or NX or XX of ZMOVEMEMBER, may read the destination. */
  private static boolean readsDestination(TransactionCommand command) {
    return command.spec().hasUndeclaredKeys() && hasPatterns(command.call())
        || command.spec().name().equals("zmovemember")
            && !command.call().text(3).equalsIgnoreCase("MEMBERS");
  }

  private static boolean hasPatterns(Call call) {
    return IntStream.range(2, call.words().size()).anyMatch(i -> call.text(i).contains("*"));
  }

  /** Locks the keys, and gets a copy or a stub of those on other shards. */
  private Map<DatabaseKey, Branch> lockAndInspect(Set<DatabaseKey> keys) {
    Map<DatabaseKey, Branch> owners = new LinkedHashMap<>();
    keys.forEach(key -> owners.put(key, branches.lock(key.name())));
    boolean isKnown = true;
    for (DatabaseKey key : keys) {
      if (owners.get(key) instanceof RemoteBranch remote) {
        dispatcher.discardPredictions(remote, key.name());
        values.request(remote, key);
        isKnown &= values.hasCopy(key) || values.stubOf(key) != null;
      }
    }
    if (isKnown) {
      dispatcher.awaitOwnLock();
    } else {
      dispatcher.awaitAll();
    }
    return owners;
  }

  /** Returns the keys whose content the command reads. A pop reads only its first existing key. */
  private Set<DatabaseKey> sources(
      TransactionCommand command, Set<DatabaseKey> keys, Set<String> writeOnly) {
    boolean isPop = command.spec().name().matches("b[lr]pop|bzpop(min|max)|b?[lz]mpop");
    Set<DatabaseKey> sources = new LinkedHashSet<>();
    for (DatabaseKey key : keys) {
      if (!writeOnly.contains(key.name())) {
        sources.add(key);
      }
      if (isPop && exists(key)) {
        break;
      }
    }
    return sources;
  }

  private boolean exists(DatabaseKey key) {
    long expiresAtMs = stubOrCopy(key).expiresAtMs();
    return expiresAtMs == 0 || expiresAtMs > branches.timeMs();
  }

  private KeyValue stubOrCopy(DatabaseKey key) {
    Fetched stub = values.stubOf(key);
    return (stub != null
            ? stub
            : dispatcher.executor.fetch(dispatcher.workspace, key, RemoteValues.MAX_COPIED_BYTES))
        .value();
  }

  /** Returns the shard with most of the data that would otherwise have to be sent. */
  private Branch chooseShard(Map<DatabaseKey, Branch> owners, Set<DatabaseKey> sources) {
    Map<Branch, Long> bytes = new LinkedHashMap<>(Map.of(branches.own(), 0L));
    for (DatabaseKey key : sources) {
      Fetched stub = values.stubOf(key);
      if (stub != null) {
        bytes.merge(owners.get(key), stub.omittedBytes(), Long::sum);
      } else {
        bytes.merge(
            branches.own(), dispatcher.executor.memoryBytes(dispatcher.workspace, key), Long::sum);
      }
    }
    return Collections.max(bytes.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  private Executed executeAt(
      Branch shard,
      TransactionCommand command,
      Map<DatabaseKey, Branch> owners,
      Set<DatabaseKey> sources) {
    if (shard instanceof RemoteBranch remote && command.spec().hasUndeclaredKeys()) {
      // A SORT pattern can read any locked key on that shard, including keys with predicted
      // commands.
      dispatcher.discardPredictions(remote);
    }
    List<KeyValue> inputs = inputsFor(shard, owners, sources);
    Executed result;
    if (shard instanceof RemoteBranch remote) {
      Executed[] response = new Executed[1];
      branches.countCommand(
          remote, command, inputs.stream().mapToLong(value -> value.payload().length).sum());
      remote.add(new Execute(command.call(), inputs, false), each -> response[0] = (Executed) each);
      dispatcher.awaitAll();
      result = response[0];
    } else {
      boolean spansShards = owners.values().stream().anyMatch(owner -> owner != shard);
      result =
          dispatcher.executor.execute(
              dispatcher.workspace, command.call(), inputs, spansShards, branches.timeMs());
    }
    for (CommitEffect effect : result.effects()) {
      Branch owner =
          effect.key() == null ? shard : branches.of(dispatcher.steps.ownerOf(effect.key()));
      branches.record(owner, effect, result.hasChanges(), command.spec());
      if (owner != shard) {
        forward(effect, owner);
      }
    }
    // A cached copy of a remote value is still current only if the command ran on it locally.
    for (DatabaseKey key : owners.keySet()) {
      if (!result.effects().isEmpty() && (shard != branches.own() || !values.hasCopy(key))) {
        values.evict(key.name());
      }
    }
    return result;
  }

  private List<KeyValue> inputsFor(
      Branch shard, Map<DatabaseKey, Branch> owners, Set<DatabaseKey> sources) {
    List<KeyValue> inputs = new ArrayList<>();
    boolean hasRequests = false;
    for (DatabaseKey key : owners.keySet()) {
      boolean isLocal = values.stubOf(key) == null;
      if (owners.get(key) == shard || isLocal && shard == branches.own()) {
        continue;
      }
      if (!sources.contains(key)) {
        inputs.add(stubOrCopy(key));
      } else if (isLocal) {
        inputs.add(dispatcher.executor.fetch(dispatcher.workspace, key, Long.MAX_VALUE).value());
      } else {
        ((RemoteBranch) owners.get(key))
            .add(new Fetch(key, Long.MAX_VALUE), result -> inputs.add(((Fetched) result).value()));
        hasRequests = true;
      }
    }
    if (hasRequests) {
      dispatcher.awaitAll();
    }
    return inputs;
  }

  /** Applies an effect to the private versions of a shard that has not executed the command. */
  private void forward(CommitEffect effect, Branch owner) {
    if (owner instanceof RemoteBranch remote) {
      remote.addUnapplied(effect.operation());
    } else {
      dispatcher.executor.apply(dispatcher.workspace, effect.operation(), branches.timeMs());
    }
  }
}
