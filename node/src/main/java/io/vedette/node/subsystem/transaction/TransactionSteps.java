package io.vedette.node.subsystem.transaction;

import io.vedette.auth.acl.Account;
import io.vedette.node.engine.admission.ProxiedUsers;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.type.stream.ReadOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/** Splits the commands of a transaction into steps, and merges the steps' replies again. */
final class TransactionSteps {
  /** Commands that every shard executes. */
  private static final Set<String> ON_ALL_SHARDS =
      Set.of(
          "dbsize",
          "keys",
          "flushdb",
          "flushall",
          "swapdb",
          "script|load",
          "script|flush",
          "function|load",
          "function|delete",
          "function|flush",
          "function|restore");

  private final Topology topology;
  private final List<TransactionStep> steps = new ArrayList<>();
  private final boolean isMulti;
  private final CommandBatch commands;
  private final int commandCount;
  private boolean isSplitGroupRead;
  private Account actor;
  private boolean hasWriteCommand;
  private boolean hasWritableScript;
  private boolean runsScript;
  private boolean hasUndeclaredKeys;
  private boolean needsAllShards;

  private final Set<KeyQuery> queries = new LinkedHashSet<>();

  /** The error for the first write of a script, or null if scripts may write. */
  private String scriptWriteRefusal;

  /** The arguments of split commands; null until a command is split. */
  private CommandBatch pieces;

  private Map<TransactionStep, byte[]> killedScripts = new HashMap<>();

  /**
   * Parses and splits commands; throws {@link CommandError} if one cannot be part of a transaction.
   *
   * @param database the selected database before the first command
   * @param databases how many there are
   */
  TransactionSteps(
      byte[] resp,
      boolean isMulti,
      int database,
      int databases,
      Commands commands,
      Topology topology) {
    this.topology = topology;
    this.isMulti = isMulti;
    CommandBatch batch = InternalCommands.parse(resp);
    commandCount = batch.size();
    // Unwrapping a command makes the one before it unreadable, so each is copied out first.
    CommandBatch plain = batch;
    for (int i = 0; i < commandCount; i++) {
      CommandSpec spec = commands.resolveNamed(batch, i);
      if (ProxiedUsers.isWrapper(spec) && spec.accepts(batch.argumentCount(i))) {
        plain = unwrap(batch, commands);
        break;
      }
    }
    this.commands = plain;
    int selected = database;
    for (int i = 0; i < commandCount; i++) {
      CommandSpec spec = commands.resolveNamed(plain, i);
      check(spec, commands, plain.argumentCount(i));
      add(i, selected, spec, plain);
      if (spec.name().equals("select")) {
        selected = selectedBy(plain, i, selected, databases);
      }
    }
  }

  /** Concatenates the steps of a {@link TransactionBatch}. Each part merges its own replies. */
  TransactionSteps(List<TransactionSteps> parts) {
    topology = parts.getFirst().topology;
    actor = parts.getFirst().actor;
    isMulti = true;
    commands = new CommandBatch();
    commandCount = 0;
    hasWriteCommand = true;
    for (TransactionSteps part : parts) {
      steps.addAll(part.steps);
      part.killedScripts = killedScripts;
      runsScript |= part.runsScript;
      hasUndeclaredKeys |= part.hasUndeclaredKeys;
    }
  }

  private CommandBatch unwrap(CommandBatch batch, Commands commands) {
    CommandBatch plain = new CommandBatch();
    for (int i = 0; i < batch.size(); i++) {
      CommandSpec spec = commands.resolveNamed(batch, i);
      if (ProxiedUsers.isWrapper(spec) && spec.accepts(batch.argumentCount(i))) {
        actor = ProxiedUsers.unwrap(batch, i);
      }
      plain.addCopyOf(batch, i);
    }
    return plain;
  }

  private static void check(CommandSpec spec, Commands commands, int arguments) {
    if (spec == null || commands.handler(spec) == null) {
      throw new CommandError("ERR a command of this transaction is unknown to the shard");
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

  private void add(int command, int database, CommandSpec spec, CommandBatch batch) {
    runsScript |= spec.runsScript();
    hasUndeclaredKeys |= spec.hasUndeclaredKeys();
    hasWritableScript |= spec.runsScript() && !spec.has(CommandFlag.READONLY);
    hasWriteCommand |= !spec.runsScript() && mayWrite(spec, batch.argumentCount(command));
    if (ON_ALL_SHARDS.contains(spec.name())) {
      needsAllShards = true;
      hasWriteCommand |= !spec.has(CommandFlag.READONLY);
      // SCRIPT FLUSH also goes to shards without slots, because a slot import does not copy it.
      List<String> shards =
          spec.name().equals("script|flush")
              ? topology.shards().stream().map(Shard::name).toList()
              : shardsWithSlots();
      for (String shard : shards) {
        steps.add(new TransactionStep(command, database, spec, batch, command, List.of(), shard));
      }
      return;
    }
    int[] positions = spec.keysIn(batch, command, 0);
    List<String> keys = new ArrayList<>(positions.length);
    String shard = null;
    boolean isOneShard = true;
    for (int position : positions) {
      keys.add(
          RespArrayBuilder.text(
              batch.bytes(), batch.offset(command, position), batch.length(command, position)));
      String owner = ownerOf(keys.getLast());
      isOneShard &= shard == null || shard.equals(owner);
      shard = owner;
    }
    if (!isOneShard && isSplittable(spec, batch.argumentCount(command))) {
      split(command, database, spec, batch, positions, keys);
    } else if (!isOneShard && isSplittableStreamRead(spec)) {
      splitStreamRead(command, database, spec, batch);
    } else {
      shard = isOneShard && !spec.hasUndeclaredKeys() ? shard : null;
      steps.add(new TransactionStep(command, database, spec, batch, command, keys, shard));
    }
  }

  /** Whether a command may write. PFCOUNT does only with a single key, whose estimate it caches. */
  private static boolean mayWrite(CommandSpec spec, int arguments) {
    return spec.mayReplicate() && !(spec.name().equals("pfcount") && arguments > 2);
  }

  /** Whether a command treats its keys independently, like MSET, DEL and MGET. */
  private static boolean isSplittable(CommandSpec spec, int arguments) {
    return spec.requestPolicy().equals("multi_shard")
        && !spec.name().equals("msetnx")
        && (arguments - spec.firstKey()) % spec.keyStep() == 0;
  }

  private void split(
      int command,
      int database,
      CommandSpec spec,
      CommandBatch batch,
      int[] positions,
      List<String> keys) {
    pieces = pieces == null ? new CommandBatch() : pieces;
    for (int key = 0; key < positions.length; key++) {
      pieces.add(batch.copy(command, 0, Integer.MAX_VALUE));
      for (int i = 0; i < spec.keyStep(); i++) {
        pieces.add(batch.copy(command, positions[key] + i, Integer.MAX_VALUE));
      }
      pieces.complete();
      String name = keys.get(key);
      steps.add(
          new TransactionStep(
              command, database, spec, pieces, pieces.size() - 1, List.of(name), ownerOf(name)));
    }
  }

  /**
   * Whether a stream read can be split by key. XREADGROUP inside MULTI cannot, because an earlier
   * command could change the groups that it needs.
   */
  private boolean isSplittableStreamRead(CommandSpec spec) {
    return spec.name().equals("xread") || spec.name().equals("xreadgroup") && !isMulti;
  }

  private void splitStreamRead(int command, int database, CommandSpec spec, CommandBatch batch) {
    Execution x = new Execution(null, null, new ReplyBuffer(), _ -> {});
    x.begin(batch, command, spec, null, 0);
    ReadOptions options;
    try {
      options = ReadOptions.of(x, spec.isWrite());
    } catch (CommandError _) {
      // The command fails in the same way on the coordinator, before it needs a key.
      steps.add(new TransactionStep(command, database, spec, batch, command, List.of(), null));
      return;
    }
    isSplitGroupRead = spec.isWrite();
    pieces = pieces == null ? new CommandBatch() : pieces;
    for (int stream = 0; stream < options.streams(); stream++) {
      for (int i = 0; i < options.firstKey(); i++) {
        boolean isName = i == options.group() || i == options.group() + 1;
        if (options.claimIdleMs() < 0 && !isName && x.is(i, "CLAIM")) {
          i++;
        } else {
          pieces.add(x.copy(i));
        }
      }
      String key = RespArrayBuilder.text(x.copy(options.firstKey() + stream));
      pieces.add(RespArrayBuilder.bytes(key));
      pieces.add(x.copy(options.id(stream)));
      pieces.complete();
      steps.add(
          new TransactionStep(
              command, database, spec, pieces, pieces.size() - 1, List.of(key), ownerOf(key)));
    }
  }

  /** Whether the only command is an XREADGROUP with one step for each stream. */
  boolean isSplitGroupRead() {
    return isSplitGroupRead;
  }

  /** Returns the client's commands. */
  CommandBatch commands() {
    return commands;
  }

  /** Returns the shard that owned a key when the transaction began. */
  String ownerOf(String key) {
    return topology.shardOfSlot(Slots.slotOf(RespArrayBuilder.bytes(key))).orElseThrow().name();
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

  /** Returns the replies of the scripts that were killed, which no later run may start again. */
  Map<TransactionStep, byte[]> killedScripts() {
    return killedScripts;
  }

  Topology topology() {
    return topology;
  }

  List<TransactionStep> all() {
    return steps;
  }

  /** Returns the user whose rights the commands have; null if they are unlimited. */
  Account actor() {
    return actor;
  }

  boolean isWrite() {
    return hasWriteCommand || hasWritableScript && scriptWriteRefusal == null;
  }

  /** Whether the transaction counts as a write only because its scripts might write. */
  boolean isWriteOnlyByScripts() {
    return isWrite() && !hasWriteCommand;
  }

  /** Makes the transaction a read, which fails with the error if a script tries to write. */
  void refuseScriptWrites(String error) {
    scriptWriteRefusal = error;
  }

  String scriptWriteRefusal() {
    return scriptWriteRefusal;
  }

  boolean runsScript() {
    return runsScript;
  }

  boolean hasUndeclaredKeys() {
    return hasUndeclaredKeys;
  }

  /** Whether a command concerns every shard, so that each is locked as a whole. */
  boolean needsAllShards() {
    return needsAllShards || !queries.isEmpty();
  }

  /** Returns what scripts have turned out to need from all shards. */
  Set<KeyQuery> queries() {
    return queries;
  }

  /** Adds a query; returns whether it is new. */
  boolean addQuery(KeyQuery query) {
    return queries.add(query);
  }

  /**
   * Writes the client's reply.
   *
   * @param replies the reply of each step
   */
  void merge(byte[][] replies, boolean isMulti, ReplyBuffer out) {
    writeHead(isMulti, out);
    merge(Arrays.asList(replies), i -> steps.get(i).command(), out);
  }

  /** Writes what precedes the reply of the first command. */
  void writeHead(boolean isMulti, ReplyBuffer out) {
    if (isMulti) {
      out.array(commandCount);
    }
  }

  /** Writes one reply for each run of steps that belong to the same command. */
  static void merge(List<byte[]> replies, IntUnaryOperator commandOfStep, ReplyBuffer out) {
    int from = 0;
    for (int to = 1; to <= replies.size(); to++) {
      if (to == replies.size() || commandOfStep.applyAsInt(to) != commandOfStep.applyAsInt(from)) {
        merge(replies.subList(from, to), out);
        from = to;
      }
    }
  }

  /**
   * An error wins, nulls are left out, integers add up, arrays and maps concatenate, and anything
   * else is the same everywhere.
   */
  private static void merge(List<byte[]> all, ReplyBuffer out) {
    List<byte[]> parts =
        all.size() == 1 ? all : all.stream().filter(part -> !isNull(part)).toList();
    if (parts.isEmpty()) {
      out.raw(all.getFirst());
      return;
    }
    byte[] first = parts.getFirst();
    for (byte[] part : parts) {
      first = first[0] != '-' && part[0] == '-' ? part : first;
    }
    if (parts.size() == 1 || first[0] != ':' && first[0] != '*' && first[0] != '%') {
      out.raw(first);
      return;
    }
    long sum = 0;
    for (byte[] part : parts) {
      sum += Decimal.parse(part, 1, lineEnd(part) - 1);
    }
    if (first[0] == ':') {
      out.integer(sum);
      return;
    }
    if (first[0] == '%') {
      out.map((int) sum);
    } else {
      out.array((int) sum);
    }
    for (byte[] part : parts) {
      int elements = lineEnd(part) + 2;
      out.raw(part, elements, part.length - elements);
    }
  }

  private static boolean isNull(byte[] reply) {
    return reply[0] == '_' || reply[0] == '*' && reply[1] == '-';
  }

  private static int lineEnd(byte[] reply) {
    int end = 1;
    while (reply[end] != '\r') {
      end++;
    }
    return end;
  }
}
