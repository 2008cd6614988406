package io.vedette.protocol.command;

import io.vedette.protocol.resp.CommandBatch;
import java.util.Arrays;
import java.util.List;

/**
 * The metadata of a command or subcommand. Immutable and thread-safe once the table is loaded.
 *
 * <p>A <em>container</em>, such as CLIENT or CONFIG, has subcommands. Each has its own spec with
 * flags, arity and keys.
 */
public final class CommandSpec {
  private static final CommandSpec[] NONE = {};
  private static final KeyPosition CHANNEL = new KeyPosition.Range(1, 1, 1);
  private static final int TOUCHES_DATA =
      CommandFlag.READONLY.bit() | CommandFlag.WRITE.bit() | CommandFlag.PUBLISHES.bit();

  private static final int CHANGES_CLIENT = CommandFlag.NO_AUTH.bit() | CommandFlag.OURS.bit();

  private final int id;
  private final String name;
  private final CommandSpec container;
  private final int arity;
  private final int flags;
  private final int categories;
  private final List<KeySpec> keySpecs;
  private final List<String> tips;
  private final String requestPolicy;
  private final String responsePolicy;
  private final int firstKey;
  private final int lastKey;
  private final int keyStep;

  private CommandSpec[] subcommands = NONE;
  private CommandIndex subcommandIndex;

  CommandSpec(
      int id,
      String name,
      CommandSpec container,
      int arity,
      int flags,
      int explicitCategories,
      List<KeySpec> keySpecs,
      List<String> tips) {
    this.id = id;
    this.name = name;
    this.container = container;
    this.arity = arity;
    this.categories = explicitCategories | CommandCategory.impliedBy(flags);
    this.keySpecs = List.copyOf(keySpecs);
    this.tips = List.copyOf(tips);
    this.requestPolicy = policy(tips, "request_policy:");
    this.responsePolicy = policy(tips, "response_policy:");
    KeyPosition.Range first = null;
    KeyPosition.Range last = null;
    boolean movable = false;
    for (KeySpec spec : keySpecs) {
      if (spec.place() instanceof KeyPosition.Range range) {
        first = first == null ? range : first;
        last = range;
      } else {
        movable = true;
      }
    }
    this.firstKey = first == null ? 0 : first.first();
    this.lastKey = last == null ? 0 : last.last();
    this.keyStep = first == null ? 0 : first.step();
    this.flags = movable ? flags | CommandFlag.MOVABLEKEYS.bit() : flags;
  }

  void adopt(List<CommandSpec> children) {
    subcommands = children.toArray(NONE);
    subcommandIndex = new CommandIndex(children);
  }

  /** Dense number of this spec within its table, below {@link CommandTable#size}. */
  public int id() {
    return id;
  }

  /** Returns the lowercase name; {@code container|subcommand} for a subcommand. */
  public String name() {
    return name;
  }

  /** The name without its container: {@code getname} for {@code client|getname}. */
  public String ownName() {
    return container == null ? name : name.substring(container.name.length() + 1);
  }

  /** The command that this one is a subcommand of, or null. */
  public CommandSpec container() {
    return container;
  }

  public boolean isContainer() {
    return subcommands.length > 0;
  }

  /** The subcommands in the order of the table. */
  public List<CommandSpec> subcommands() {
    return List.of(subcommands);
  }

  /** Looks up a subcommand, ignoring case; null if there is none. */
  public CommandSpec subcommand(byte[] data, int offset, int length) {
    return subcommandIndex == null ? null : subcommandIndex.find(data, offset, length);
  }

  /** Returns the argument count, including the name; {@code -n} means at least {@code n}. */
  public int arity() {
    return arity;
  }

  /** Whether this argument count, including the name, matches the arity. */
  public boolean accepts(int argumentCount) {
    return arity >= 0 ? argumentCount == arity : argumentCount >= -arity;
  }

  public boolean has(CommandFlag flag) {
    return (flags & flag.bit()) != 0;
  }

  public boolean isWrite() {
    return has(CommandFlag.WRITE);
  }

  /** Whether the command reads data, may write data, or publishes. */
  public boolean touchesData() {
    return (flags & TOUCHES_DATA) != 0;
  }

  /** Whether the command may change the client's user or write confirmation policy. */
  public boolean changesClient() {
    return (flags & CHANGES_CLIENT) != 0;
  }

  /** Whether the command may add to the replication log, and so must pause when writes do. */
  public boolean mayReplicate() {
    return isWrite() || has(CommandFlag.MAY_REPLICATE) || has(CommandFlag.PUBLISHES);
  }

  /** Whether the command runs a script, which may be suspended and resumed. */
  public boolean runsScript() {
    return has(CommandFlag.RUNS_SCRIPT);
  }

  /** Whether it may access keys that its arguments do not name, as scripts and SORT do. */
  public boolean hasUndeclaredKeys() {
    return runsScript()
        || has(CommandFlag.MOVABLEKEYS)
            && keySpecs.stream().anyMatch(keys -> keys.place() instanceof KeyPosition.FromData);
  }

  /** Whether it reads or writes whole databases, as KEYS and FLUSHDB do. */
  public boolean isForAllKeys() {
    return keySpecs.isEmpty() && touchesData() && has(CommandCategory.KEYSPACE);
  }

  /** Whether the command is unavailable to clients of shard copies and proxies. */
  public boolean isInternal() {
    return has(CommandFlag.INTERNAL) || has(CommandFlag.OF_SENTINELS);
  }

  /** Whether {@code COMMAND} and {@code ACL CAT} list the command. */
  public boolean isListed() {
    return !isInternal() && !has(CommandFlag.OURS);
  }

  public boolean has(CommandCategory category) {
    return (categories & category.bit()) != 0;
  }

  public List<KeySpec> keySpecs() {
    return keySpecs;
  }

  /** Tips for clients and proxies: {@code request_policy:all_shards} and the like. */
  public List<String> tips() {
    return tips;
  }

  /** Returns Redis's {@code request_policy} tip; empty to route by key, or to any shard. */
  public String requestPolicy() {
    return requestPolicy;
  }

  /** Returns Redis's {@code response_policy} tip for merging replies; empty if there is none. */
  public String responsePolicy() {
    return responsePolicy;
  }

  private static String policy(List<String> tips, String head) {
    for (String tip : tips) {
      if (tip.startsWith(head)) {
        return tip.substring(head.length());
      }
    }
    return "";
  }

  /**
   * Returns the argument indexes of all keys. The channel of a message counts as a key: it is
   * routed and locked like one, which keeps its messages in order.
   *
   * @param base the index of the command name; above 0 if another command wraps it
   * @return indexes relative to {@code base}; empty if there are no keys or the command is
   *     malformed
   */
  public int[] keysIn(CommandBatch batch, int command, int base) {
    if (has(CommandFlag.PUBLISHES)) {
      return CHANNEL.in(batch, command, base);
    }
    int[] keys = KeyPosition.NONE;
    for (KeySpec spec : keySpecs) {
      int[] more = spec.place().in(batch, command, base);
      int[] all = Arrays.copyOf(keys, keys.length + more.length);
      System.arraycopy(more, 0, all, keys.length, more.length);
      keys = all;
    }
    return keys;
  }

  /** Whether this is PUBLISH, whose channel is mapped to a key by {@code ChannelKeys}. */
  public boolean isPlainPublish() {
    return has(CommandFlag.PUBLISHES) && keySpecs.isEmpty();
  }

  /** Returns the index of the first fixed-position key; 0 if there is none. */
  public int firstKey() {
    return firstKey;
  }

  /** Returns the index of the last key, counted from the end if negative; 0 if there is none. */
  public int lastKey() {
    return lastKey;
  }

  /** Resolves {@link #lastKey} for an argument count; below {@link #firstKey} without keys. */
  public int lastKeyIn(int argumentCount) {
    return lastKey >= 0 ? lastKey : argumentCount + lastKey;
  }

  /** Distance between two keys, 0 for a command without keys. */
  public int keyStep() {
    return keyStep;
  }

  @Override
  public String toString() {
    return name;
  }
}
