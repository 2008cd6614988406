package io.vedette.auth.acl;

import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.command.ForeignCommands;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** A mutable builder that applies ACL rules to a {@link AclSelector}. */
final class AclSelectorRules {
  private static final CommandTable TABLE = CommandTable.standard();
  static final String UNKNOWN = "Unknown command or category name in ACL";
  static final String DATABASES = "db=";
  static final String SYNTAX = "Syntax error";
  private static final String USELESS_KEY = useless("allkeys", "resetkeys", "patterns");
  private static final String USELESS_CHANNEL = useless("allchannels", "resetchannels", "channels");

  final BitSet commands = new BitSet(TABLE.size());

  /** The allowed first arguments of otherwise denied commands, by command ID. */
  final Map<Integer, List<String>> firstArguments = new HashMap<>();

  /** Whether commands are allowed that later versions may add. */
  boolean futureCommands;

  /** The command rules still in effect since the last {@code +@all} or {@code -@all}. */
  final List<String> commandRules = new ArrayList<>();

  boolean allKeys;
  final List<KeyPattern> keys = new ArrayList<>();
  boolean allChannels;
  final List<String> channels = new ArrayList<>();

  /** The allowed databases; null for all. */
  SortedSet<Integer> databases;

  private static String useless(String flag, String reset, String what) {
    return "Adding a pattern after the * pattern (or the '"
        + flag
        + "' flag) is not valid and does not have any effect. Try '"
        + reset
        + "' to start with an empty list of "
        + what;
  }

  void apply(String rule) throws AccessRuleException {
    switch (rule.toLowerCase(Locale.ROOT)) {
      case "allcommands", "+@all" -> allCommands(true);
      case "nocommands", "-@all" -> allCommands(false);
      case "allkeys", "~*" -> keys(true);
      case "resetkeys" -> keys(false);
      case "allchannels", "&*" -> channels(true);
      case "resetchannels" -> channels(false);
      case "alldbs" -> databases = null;
      case "resetdbs" -> databases = new TreeSet<>();

      default -> applyPattern(rule);
    }
  }

  private void applyPattern(String rule) throws AccessRuleException {
    char first = rule.isEmpty() ? ' ' : rule.charAt(0);
    switch (first) {
      case '~' -> addKey(rule.substring(1), KeyAccess.BOTH);
      case '%' -> addKeyWithAccess(rule);
      case '&' -> addChannel(rule.substring(1));
      case 'd', 'D' -> databases = parseDatabases(rule);
      case '+', '-' -> {
        String name = rule.substring(1).toLowerCase(Locale.ROOT);
        if (ForeignCommands.contains(name)) {
          // The rule is not recorded, because processes of earlier releases could not parse it.
          return;
        }
        if (name.startsWith("sentinel|")) {
          // Valkey's aliases share the permissions of the original subcommands.
          name = name.replace("primaries", "masters").replace("primary", "master");
        }
        if (name.startsWith("@")) {
          category(name, first == '+');
        } else if (first == '+') {
          allow(name);
        } else {
          change(known(name), false);
          remember(name, false);
        }
      }
      default -> throw new AccessRuleException(SYNTAX);
    }
  }

  private static SortedSet<Integer> parseDatabases(String rule) throws AccessRuleException {
    if (!rule.regionMatches(true, 0, DATABASES, 0, DATABASES.length())) {
      throw new AccessRuleException(SYNTAX);
    }
    SortedSet<Integer> parsed = new TreeSet<>();
    for (String number : rule.substring(DATABASES.length()).split(",", -1)) {
      if (!number.matches("-?\\d{1,18}")) {
        throw new AccessRuleException(SYNTAX);
      }
      long index = Long.parseLong(number);
      if (index < 0 || index > Integer.MAX_VALUE) {
        throw new AccessRuleException("The provided database ID is out of range");
      }
      parsed.add((int) index);
    }
    return parsed;
  }

  private void allCommands(boolean allowed) {
    commands.set(0, TABLE.size(), allowed);
    firstArguments.clear();
    commandRules.clear();
    futureCommands = allowed;
  }

  void keys(boolean all) {
    allKeys = all;
    keys.clear();
  }

  void channels(boolean all) {
    allChannels = all;
    channels.clear();
  }

  private void addKeyWithAccess(String rule) throws AccessRuleException {
    if (allKeys) {
      throw new AccessRuleException(USELESS_KEY);
    }
    int access = 0;
    int i = 1;
    for (; i < rule.length() && rule.charAt(i) != '~'; i++) {
      int more =
          switch (rule.charAt(i)) {
            case 'R', 'r' -> KeyAccess.READ;
            case 'W', 'w' -> KeyAccess.WRITE;
            default -> 0;
          };
      if (more == 0 || (access & more) != 0) {
        throw new AccessRuleException(SYNTAX);
      }
      access |= more;
    }
    if (access == 0) {
      throw new AccessRuleException(SYNTAX);
    }
    // As in Redis, a rule may end before its pattern, which then names the empty key.
    addKey(rule.substring(Math.min(i + 1, rule.length())), access);
  }

  private void addKey(String pattern, int access) throws AccessRuleException {
    if (allKeys) {
      throw new AccessRuleException(USELESS_KEY);
    }
    refuseSpaces(pattern);
    for (int i = 0; i < keys.size(); i++) {
      KeyPattern known = keys.get(i);
      if (known.pattern().equals(pattern)) {
        keys.set(i, KeyPattern.of(pattern, known.access() | access));
        return;
      }
    }
    keys.add(KeyPattern.of(pattern, access));
  }

  private void addChannel(String pattern) throws AccessRuleException {
    if (allChannels) {
      throw new AccessRuleException(USELESS_CHANNEL);
    }
    refuseSpaces(pattern);
    if (!channels.contains(pattern)) {
      channels.add(pattern);
    }
  }

  /** Serialized rules are separated by spaces, so they must not contain any. */
  static void refuseSpaces(String text) throws AccessRuleException {
    if (text.chars().anyMatch(c -> c == 0 || c == ' ' || c >= '\t' && c <= '\r')) {
      throw new AccessRuleException(SYNTAX);
    }
  }

  private void category(String name, boolean allowed) throws AccessRuleException {
    CommandCategory category = null;
    for (CommandCategory each : CommandCategory.values()) {
      if (each.text().equals(name.substring(1))) {
        category = each;
      }
    }
    if (category == null) {
      throw new AccessRuleException(UNKNOWN);
    }
    remember(name, allowed);
    for (int id = 0; id < TABLE.size(); id++) {
      CommandSpec spec = TABLE.byId(id);
      // Up to release 0.7, WAIT and WAITAOF were not in @blocking. Stored users must not lose them.
      boolean isKept =
          !allowed && category == CommandCategory.BLOCKING && spec.keySpecs().isEmpty();
      if (spec.has(category) && !isKept) {
        change(spec, allowed);
      }
    }
  }

  private void allow(String name) throws AccessRuleException {
    int bar = name.lastIndexOf('|');
    if (bar < 0 || TABLE.find(name) != null) {
      change(known(name), true);
    } else {
      CommandSpec spec = known(name.substring(0, bar));
      if (spec.container() != null) {
        throw new AccessRuleException("Allowing first-arg of a subcommand is not supported");
      }
      if (bar == name.length() - 1) {
        throw new AccessRuleException(SYNTAX);
      }
      if (spec.isContainer()) {
        throw new AccessRuleException(UNKNOWN);
      }
      List<String> words = new ArrayList<>(firstArguments.getOrDefault(spec.id(), List.of()));
      String word = name.substring(bar + 1);
      if (!words.contains(word)) {
        words.add(word);
      }
      firstArguments.put(spec.id(), List.copyOf(words));
    }
    remember(name, true);
  }

  private static CommandSpec known(String name) throws AccessRuleException {
    CommandSpec spec = TABLE.find(name);
    if (spec == null || spec.has(CommandFlag.INTERNAL)) {
      throw new AccessRuleException(UNKNOWN);
    }
    return spec;
  }

  private void change(CommandSpec spec, boolean allowed) {
    commands.set(spec.id(), allowed);
    firstArguments.remove(spec.id());
    for (CommandSpec each : spec.subcommands()) {
      commands.set(each.id(), allowed);
    }
  }

  /** Records a rule, replacing earlier rules for the same commands. */
  private void remember(String name, boolean allowed) {
    commandRules.removeIf(rule ->
        rule.startsWith(name, 1)
            && (rule.length() == name.length() + 1 || rule.charAt(name.length() + 1) == '|'));
    commandRules.add((allowed ? "+" : "-") + name);
  }
}
