package io.vedette.auth.acl;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.KeyPosition;
import io.vedette.protocol.command.KeySpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.runtime.glob.Glob;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * An ACL selector: a set of allowed commands with the keys, channels and databases that they may
 * access. Every user has at least one. A command is allowed if a single selector allows the command
 * and all of its keys and channels.
 */
public final class AclSelector {
  private final BitSet commands;
  private final Map<Integer, List<String>> firstArguments;
  private final boolean futureCommands;
  private final String commandRules;
  private final boolean allKeys;
  private final KeyPattern[] keys;
  private final boolean allChannels;
  private final List<String> channels;

  /** The allowed databases; null for all. */
  private final SortedSet<Integer> databases;

  private final boolean unlimited;

  AclSelector(AclSelectorRules rules) {
    commands = (BitSet) rules.commands.clone();
    firstArguments = Map.copyOf(rules.firstArguments);
    futureCommands = rules.futureCommands;
    commandRules = String.join(" ", rules.commandRules);
    allKeys = rules.allKeys;
    keys = rules.keys.toArray(KeyPattern[]::new);
    allChannels = rules.allChannels;
    channels = List.copyOf(rules.channels);
    databases = rules.databases;
    unlimited =
        futureCommands && commandRules.isEmpty() && allKeys && allChannels && databases == null;
  }

  /** Whether the selector allows everything, so that checks can be skipped. */
  boolean isUnlimited() {
    return unlimited;
  }

  /** Returns the command rules, such as {@code -@all +get}. */
  public String commandRules() {
    String all = futureCommands ? "+@all" : "-@all";
    return commandRules.isEmpty() ? all : all + " " + commandRules;
  }

  /** Returns the key rules, such as {@code ~a* %R~b*}; empty for none. */
  public String keyRules() {
    if (allKeys) {
      return "~*";
    }
    StringBuilder rules = new StringBuilder();
    for (KeyPattern key : keys) {
      rules.append(rules.isEmpty() ? "" : " ").append(key.rule());
    }
    return rules.toString();
  }

  /** Returns the channel rules, such as {@code &a &b*}; empty for none. */
  public String channelRules() {
    return allChannels ? "&*" : String.join(" ", channels.stream().map(c -> "&" + c).toList());
  }

  /** Returns the database rule, such as {@code db=0,1}; empty if all databases are allowed. */
  public Optional<String> databaseRule() {
    if (databases == null) {
      return Optional.empty();
    }
    String list = databases.stream().map(String::valueOf).collect(Collectors.joining(","));
    return Optional.of(list.isEmpty() ? "resetdbs" : AclSelectorRules.DATABASES + list);
  }

  /** Returns the rules that recreate this selector. */
  public String rules() {
    String keyRules = keyRules();
    String channelRules = allChannels ? "&*" : ("resetchannels " + channelRules()).strip();
    return (keyRules.isEmpty() ? "" : keyRules + " ")
        + channelRules
        + databaseRule().map(rule -> " " + rule).orElse("")
        + " "
        + commandRules();
  }

  AclSelectorRules change() {
    AclSelectorRules rules = new AclSelectorRules();
    rules.commands.or(commands);
    rules.firstArguments.putAll(firstArguments);
    rules.futureCommands = futureCommands;
    if (!commandRules.isEmpty()) {
      rules.commandRules.addAll(List.of(commandRules.split(" ")));
    }
    rules.allKeys = allKeys;
    rules.keys.addAll(List.of(keys));
    rules.allChannels = allChannels;
    rules.channels.addAll(channels);
    rules.databases = databases;
    return rules;
  }

  /** Returns why the selector denies a command; null if it allows it. */
  AclDenial denial(CommandSpec spec, CommandBatch batch, int command, int database) {
    if (unlimited) {
      return null;
    }
    AclDenial ofDatabase =
        databases == null ? null : DatabaseAccess.denial(databases, spec, batch, command, database);
    if (ofDatabase != null) {
      return ofDatabase;
    }
    if (!allowsCommand(spec, batch, command)) {
      return new AclDenial(AclDenial.Reason.COMMAND, spec, spec.name(), 0);
    }
    int useOfFirst = KeyAccess.ofFirstArgument(spec);
    if (useOfFirst > 0 && !allKeys) {
      if (!allowsKey(useOfFirst, batch, command, 1)) {
        return new AclDenial(AclDenial.Reason.KEY, spec, AclArguments.text(batch, command, 1), 1);
      }
    } else if (!allKeys) {
      List<KeySpec> keySpecs = spec.keySpecs();
      for (int i = 0; i < keySpecs.size(); i++) {
        int use = KeyAccess.of(spec, i, batch, command);
        int denied =
            use == KeyAccess.NO_KEY
                ? -1
                : firstDenied(keySpecs.get(i).place(), use, batch, command);
        if (denied >= 0) {
          return new AclDenial(
              AclDenial.Reason.KEY, spec, AclArguments.text(batch, command, denied), denied);
        }
      }
    }
    return allChannels ? null : channelDenial(spec, batch, command);
  }

  private boolean allowsCommand(CommandSpec spec, CommandBatch batch, int command) {
    if (commands.get(spec.id()) || spec.has(CommandFlag.NO_AUTH)) {
      return true;
    }
    List<String> first = firstArguments.isEmpty() ? null : firstArguments.get(spec.id());
    return first != null
        && batch.argumentCount(command) > 1
        && first.stream().anyMatch(word -> AclArguments.is(batch, command, 1, word));
  }

  /** Returns the argument index of the first denied key; -1 if there is none. */
  private int firstDenied(KeyPosition place, int use, CommandBatch batch, int command) {
    if (place instanceof KeyPosition.Range range) {
      int count = batch.argumentCount(command);
      int last = range.last() >= 0 ? Math.min(range.last(), count - 1) : count + range.last();
      for (int i = range.first(); i <= last; i += range.step()) {
        if (!allowsKey(use, batch, command, i)) {
          return i;
        }
      }
      return -1;
    }
    for (int i : place.in(batch, command, 0)) {
      if (!allowsKey(use, batch, command, i)) {
        return i;
      }
    }
    return -1;
  }

  private boolean allowsKey(int use, CommandBatch batch, int command, int argument) {
    return allowsKey(
        use, batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  boolean allowsKey(int use, byte[] data, int offset, int length) {
    if (allKeys) {
      return true;
    }
    for (KeyPattern key : keys) {
      if (key.allows(use, data, offset, length)) {
        return true;
      }
    }
    return false;
  }

  /** Whether this access is allowed for all keys, including undeclared ones. */
  boolean allowsAllKeys(int use) {
    if (allKeys) {
      return true;
    }
    for (KeyPattern key : keys) {
      if (key.pattern().equals("*") && (key.access() & use) == use) {
        return true;
      }
    }
    return false;
  }

  private AclDenial channelDenial(CommandSpec spec, CommandBatch batch, int command) {
    ChannelAccess use = ChannelAccess.of(spec);
    if (use == ChannelAccess.NONE) {
      return null;
    }
    int count =
        switch (use) {
          case NONE -> 0;
          case FIRST -> 2;
          case ALL, PATTERNS -> batch.argumentCount(command);
        };
    for (int i = 1; i < count; i++) {
      String channel = AclArguments.text(batch, command, i);
      if (!allowsChannel(channel, use == ChannelAccess.PATTERNS)) {
        return new AclDenial(AclDenial.Reason.CHANNEL, spec, channel, i);
      }
    }
    return null;
  }

  /**
   * Whether a channel or pattern is allowed. A pattern must equal an allowed pattern, because it
   * could otherwise match denied channels.
   */
  boolean allowsChannel(String channel, boolean isPattern) {
    if (allChannels || isPattern) {
      return allChannels || channels.contains(channel);
    }
    byte[] text = channel.getBytes(StandardCharsets.ISO_8859_1);
    return channels.stream()
        .anyMatch(allowed -> Glob.matches(allowed.getBytes(StandardCharsets.ISO_8859_1), text));
  }
}
