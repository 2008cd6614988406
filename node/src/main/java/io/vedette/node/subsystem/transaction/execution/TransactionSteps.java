package io.vedette.node.subsystem.transaction.execution;

import io.vedette.auth.acl.Account;
import io.vedette.node.engine.admission.ProxiedUsers;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Session;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The commands of a transaction, parsed and validated, and what they are known to need. */
public final class TransactionSteps {

  /** Commands without keys that every shard must execute. */
  private static final Set<String> ON_ALL_SHARDS =
      Set.of(
          "script|load",
          "script|flush",
          "function|load",
          "function|delete",
          "function|flush",
          "function|restore");

  private final Topology topology;
  private final List<TransactionCommand> steps = new ArrayList<>();
  private Account actor;
  private boolean hasWriteCommand;
  private boolean hasWritableScript;
  private boolean runsScript;
  private boolean needsAllShards;
  private boolean changesFunctions;

  /** The scripts that SCRIPT KILL has stopped, which no later attempt may start again. */
  private Set<TransactionCommand> killedScripts = new HashSet<>();

  /**
   * Parses commands; throws {@link CommandError} if one cannot be part of a transaction.
   *
   * @param proxy has the database that is selected before the first command, and the RESP version
   * @param databases how many there are
   */
  public TransactionSteps(
      byte[] resp, Session proxy, int databases, Commands commands, Topology topology) {
    this.topology = topology;
    CommandBatch batch = InternalCommands.parse(resp);
    int selected = proxy.db();
    for (int i = 0; i < batch.size(); i++) {
      CommandSpec spec = commands.resolveNamed(batch, i);
      if (ProxiedUsers.isWrapper(spec) && spec.accepts(batch.argumentCount(i))) {
        actor = ProxiedUsers.unwrap(batch, i);
        spec = commands.resolveNamed(batch, i);
      }
      check(spec, commands, batch.argumentCount(i));
      add(TransactionCommand.of(selected, proxy.protocol(), false, spec, batch, i));
      if (spec.name().equals("select")) {
        selected = selectedBy(batch, i, selected, databases);
      }
    }
    if (changesFunctions
        && steps.stream().anyMatch(step -> step.spec().name().startsWith("fcall"))) {
      throw new CommandError(
          "EXECABORT Transaction discarded because of: with several shards, a transaction cannot"
              + " both change and call functions");
    }
  }

  /** Concatenates the steps of a {@code TransactionBatch}. */
  public TransactionSteps(List<TransactionSteps> parts) {
    topology = parts.getFirst().topology;
    actor = parts.getFirst().actor;
    for (TransactionSteps part : parts) {
      part.steps.forEach(this::add);
      killedScripts.addAll(part.killedScripts);
      part.killedScripts = killedScripts;
    }
  }

  private static void check(CommandSpec spec, Commands commands, int arguments) {
    if (spec == null || commands.handler(spec) == null) {
      throw new CommandError(TransactionErrors.UNKNOWN_COMMAND);
    }
    if (!spec.accepts(arguments)) {
      throw CommandError.wrongArity(spec.name());
    }
    boolean needsConnection =
        spec.isInternal()
            || spec.has(CommandFlag.NO_MULTI)
            || spec.has(CommandFlag.PROTECTED)
            || spec.has(CommandCategory.TRANSACTION)
            || spec.has(CommandFlag.PUBSUB) && spec.has(CommandFlag.NOSCRIPT)
            || spec.name().equals("monitor")
            || spec.name().startsWith("client|");
    if (needsConnection) {
      throw new CommandError(
          "ERR "
              + spec.name().toUpperCase(Locale.ROOT).replace('|', ' ')
              + " is not possible in a cross-shard transaction");
    }
  }

  private static int selectedBy(CommandBatch batch, int command, int before, int databases) {
    int offset = batch.offset(command, 1);
    int length = batch.length(command, 1);
    long index =
        Decimal.isLong(batch.bytes(), offset, length)
            ? Decimal.parse(batch.bytes(), offset, length)
            : -1;
    return index >= 0 && index < databases ? (int) index : before;
  }

  private void add(TransactionCommand step) {
    CommandSpec spec = step.spec();
    steps.add(step);
    runsScript |= spec.runsScript();
    hasWritableScript |= spec.runsScript() && !spec.has(CommandFlag.READONLY);
    hasWriteCommand |= !spec.runsScript() && mayWrite(step) || isOnAllShards(spec);
    needsAllShards |= spec.isForAllKeys() || isOnAllShards(spec);
    changesFunctions |= isOnAllShards(spec) && spec.isWrite();
  }

  /**
   * Whether a command may write. PFCOUNT writes only if it has a single key, whose estimate it
   * caches.
   */
  private static boolean mayWrite(TransactionCommand step) {
    return step.spec().mayReplicate()
        && !(step.spec().name().equals("pfcount") && step.keys().size() > 1);
  }

  /** Whether a command changes the scripts or functions, which every shard has. */
  static boolean isOnAllShards(CommandSpec spec) {
    return ON_ALL_SHARDS.contains(spec.name());
  }

  /** Returns the shard that owned a key when the transaction began. */
  public String ownerOf(String key) {
    return topology
        .shardOfSlot(topology.placement().slotOf(RespArrayBuilder.bytes(key)))
        .orElseThrow()
        .name();
  }

  /** Returns the shard that owns all these keys; null if there are several. */
  String onlyOwnerOf(List<String> keys) {
    String shard = ownerOf(keys.getFirst());
    for (int i = 1; i < keys.size(); i++) {
      if (!ownerOf(keys.get(i)).equals(shard)) {
        return null;
      }
    }
    return shard;
  }

  /**
   * Returns the shards that run a command on all keys, such as FLUSHALL. A shard without slots is
   * about to be removed, or receives the write through the migration of its first slots.
   */
  List<String> shardsWithSlots() {
    return topology.shards().stream()
        .filter(shard -> !shard.slots().isEmpty())
        .map(Shard::name)
        .toList();
  }

  public Set<TransactionCommand> killedScripts() {
    return killedScripts;
  }

  public Topology topology() {
    return topology;
  }

  public List<TransactionCommand> all() {
    return steps;
  }

  /** Returns the user whose rights the commands have; null if they are unlimited. */
  public Account actor() {
    return actor;
  }

  /** Whether the transaction may write, and so takes exclusive locks. */
  public boolean isWrite() {
    return hasWriteCommand || hasWritableScript;
  }

  /**
   * Whether the transaction has a write command outside its scripts. If so, a shard that refuses
   * writes aborts it.
   */
  public boolean hasWriteCommand() {
    return hasWriteCommand;
  }

  public boolean runsScript() {
    return runsScript;
  }

  /** Whether a command concerns every shard, so that each is locked as a whole. */
  public boolean needsAllShards() {
    return needsAllShards;
  }

  boolean changesFunctions() {
    return changesFunctions;
  }
}
