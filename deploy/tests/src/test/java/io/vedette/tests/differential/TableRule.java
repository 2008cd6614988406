package io.vedette.tests.differential;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the part of a reply that is compared; by default all of it.
 *
 * @param name {@code sort}: the elements in any order; {@code kind}: the type, or the whole error;
 *     {@code size}: the element count; {@code skip}: nothing; {@code find}: the pattern's matches;
 *     {@code until}: like {@code find}, retried until it matches
 * @param pattern for {@code find} and {@code until}; otherwise null
 */
record TableRule(String name, Pattern pattern) {
  /** Redis draws a seed for its hash tables at each start, so these replies come in any order. */
  private static final Set<String> UNORDERED = Set.of("KEYS", "PUBSUB");

  /** Returns a command's default rule. */
  static TableRule of(String command) {
    return new TableRule(UNORDERED.contains(command) ? "sort" : "whole", null);
  }

  /** Reads {@code sort} or {@code /pattern/} or {@code until/pattern/}. */
  static TableRule parse(String text) {
    int slash = text.indexOf('/');
    if (slash < 0) {
      return new TableRule(text, null);
    }
    Pattern pattern = Pattern.compile(text.substring(slash + 1, text.length() - 1));
    return new TableRule(slash == 0 ? "find" : "until", pattern);
  }

  /** Returns whether the command is retried until the pattern matches. */
  boolean awaits() {
    return name.equals("until");
  }

  String shown(RespReply reply) {
    return switch (name) {
      case "whole" -> reply.toString();
      case "sort" -> sorted(reply);
      case "kind" -> reply.isError() ? reply.toString() : String.valueOf(reply.type());
      case "size" -> reply.isAggregate() ? "size " + reply.items().size() : reply.toString();
      case "skip" -> "";
      case "find", "until" -> found(reply).toString();
      default -> throw new IllegalArgumentException("no rule " + name);
    };
  }

  private static String sorted(RespReply reply) {
    if (!reply.isAggregate()) {
      return reply.toString();
    }
    List<String> items = new ArrayList<>(reply.items().stream().map(RespReply::toString).toList());
    Collections.sort(items);
    return reply.type() + items.toString();
  }

  private List<String> found(RespReply reply) {
    String text = reply.toString().replace("\\x0d\\x0a", "\n").replace("\\x0a", "\n");
    List<String> all = new ArrayList<>();
    Matcher matcher = pattern.matcher(text);
    while (matcher.find()) {
      all.add(matcher.group());
    }
    Collections.sort(all);
    return all;
  }
}
