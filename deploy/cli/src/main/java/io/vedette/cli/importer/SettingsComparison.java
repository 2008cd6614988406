package io.vedette.cli.importer;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.client.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the users and settings of an import's source that differ on its target, and decides which
 * of them can be copied. No message contains a password hash.
 */
final class SettingsComparison {
  private static final String EVENTS = "notify-keyspace-events";

  /** The directives that applications notice, by the names that all versions of Redis accept. */
  static final List<String> DIRECTIVES =
      List.of("maxmemory-policy", EVENTS, "lua-time-limit", "timeout");

  /** Rules that grant nothing, and that only some versions list. */
  private static final Set<String> IGNORED_RULES =
      Set.of("sanitize-payload", "skip-sanitize-payload", "resetchannels", "alldbs");

  /**
   * The replies of one server, which may be errors.
   *
   * @param users the reply to ACL LIST
   * @param settings the reply to CONFIG GET for each of the {@link #DIRECTIVES}
   */
  record Server(Reply users, Map<String, Reply> settings) {}

  /** A result of the comparison. */
  sealed interface Finding {
    String message();
  }

  /** A difference that the command removes from the target. */
  record Copyable(String subject, String message, List<String> command) implements Finding {}

  /** Something that the operator must check. It does not stop an import. */
  record Advisory(String message) implements Finding {}

  /** Something that should be copied, but cannot be. */
  record Uncopyable(String message) implements Finding {}

  private SettingsComparison() {}

  /**
   * @param reservedUsers the users whose change could lock a tool or a process out of the target
   */
  static List<Finding> compareUsers(
      List<Server> masters, Server target, Set<String> reservedUsers) {
    Map<String, List<List<String>>> wanted = new TreeMap<>();
    List<Finding> findings = new ArrayList<>();
    for (Server master : masters) {
      if (master.users().items().isEmpty()) {
        String message = unreadable("the users", "source", master.users());
        // Redis 5 has no users.
        boolean hasAcl = !message.contains("unknown command");
        findings.add(hasAcl ? new Uncopyable(message) : new Advisory(message));
      }
      parseUsers(master.users())
          .forEach(
              (name, rules) -> wanted.computeIfAbsent(name, _ -> new ArrayList<>()).add(rules));
    }
    Map<String, List<String>> present = parseUsers(target.users());
    if (present.isEmpty() && !wanted.isEmpty()) {
      return List.of(new Uncopyable(unreadable("the users", "target", target.users())));
    }
    wanted.forEach((name, versions) ->
        findings.addAll(
            compareUser(name, versions, present.get(name), reservedUsers.contains(name))));
    return findings.stream().distinct().toList();
  }

  private static List<Finding> compareUser(
      String name, List<List<String>> versions, List<String> present, boolean isReserved) {
    Set<List<String>> wanted =
        versions.stream().map(SettingsComparison::normalizeRules).collect(Collectors.toSet());
    if (present != null && wanted.equals(Set.of(normalizeRules(present)))) {
      return List.of();
    }
    String subject = "the user " + Latin1.quoted(name);
    String message = subject + (present == null ? " is missing" : " has other passwords or rules");
    if (isReserved) {
      return List.of(
          new Advisory(
              message
                  + " on the target; an import never changes this user, because tools or"
                  + " processes log in with it (use ACL SETUSER)"));
    }
    if (wanted.size() > 1) {
      return List.of(new Uncopyable(subject + " differs between the source's masters"));
    }
    // A selector spans several arguments, which the server joins again.
    List<String> command = new ArrayList<>(List.of("ACL", "SETUSER", name, "reset"));
    command.addAll(versions.getFirst());
    return List.of(new Copyable(subject, message + " on the target", command));
  }

  private static Map<String, List<String>> parseUsers(Reply list) {
    List<String> lines = list.items().stream().map(Reply::text).toList();
    // Redis 6.0 has no channel rules, and allows all channels.
    boolean hasChannelRules =
        lines.stream().anyMatch(line -> line.contains(" &") || line.contains(" resetchannels"));
    Map<String, List<String>> users = new TreeMap<>();
    for (String line : lines) {
      List<String> parts = List.of((hasChannelRules ? line : line + " &*").split(" +"));
      if (parts.size() > 2) {
        users.put(parts.get(1), parts.subList(2, parts.size()));
      }
    }
    return users;
  }

  /** Sorts the flags, passwords and patterns. The order of commands and selectors matters. */
  private static List<String> normalizeRules(List<String> rules) {
    List<String> unordered = new ArrayList<>();
    List<String> ordered = new ArrayList<>();
    boolean isInSelectors = false;
    for (String rule : rules) {
      isInSelectors |= rule.startsWith("(");
      if (!IGNORED_RULES.contains(rule)) {
        boolean isOrdered = isInSelectors || rule.startsWith("+") || rule.startsWith("-");
        (isOrdered ? ordered : unordered).add(rule);
      }
    }
    return Stream.concat(unordered.stream().sorted(), ordered.stream()).toList();
  }

  static List<Finding> compareSettings(List<Server> masters, Server target) {
    return DIRECTIVES.stream()
        .flatMap(name -> compareSetting(name, masters, target.settings().get(name)).stream())
        .toList();
  }

  private static List<Finding> compareSetting(String name, List<Server> masters, Reply target) {
    List<String> values = new ArrayList<>();
    for (Server master : masters) {
      Reply reply = master.settings().get(name);
      if (reply.items().size() < 2) {
        return List.of(new Uncopyable(unreadable(name, "source", reply)));
      }
      values.add(reply.items().get(1).text());
    }
    if (target.items().size() < 2) {
      return List.of(new Uncopyable(unreadable(name, "target", target)));
    }
    if (values.stream().map(value -> normalizeValue(name, value)).distinct().count() > 1) {
      return List.of(new Uncopyable(name + " differs between the source's masters: " + values));
    }
    String wanted = values.getFirst();
    String present = target.items().get(1).text();
    if (normalizeValue(name, wanted).equals(normalizeValue(name, present))) {
      return List.of();
    }
    String message = name + " is '" + wanted + "' on the source, but '" + present + "'";
    return List.of(
        new Copyable(name, message + " on the target", List.of("CONFIG", "SET", name, wanted)));
  }

  /** Versions list the event classes in different orders. */
  private static String normalizeValue(String name, String value) {
    return name.equals(EVENTS)
        ? Stream.of(value.split("")).sorted().collect(Collectors.joining())
        : value;
  }

  private static String unreadable(String subject, String role, Reply reply) {
    String reason = reply instanceof Reply.Failure ? reply.text().strip() : "empty reply";
    return "cannot read " + subject + " of the " + role + " (" + reason + ")";
  }

  /** Describes a rejected command. The server's error may repeat the arguments. */
  static String describeRejection(Copyable difference, String error) {
    return "the target rejected "
        + difference.subject()
        + " ("
        + error.replaceAll("#\\p{XDigit}+", "#...")
        + ")";
  }
}
