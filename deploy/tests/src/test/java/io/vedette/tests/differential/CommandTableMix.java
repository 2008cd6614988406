package io.vedette.tests.differential;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.command.docs.ArgumentType;
import io.vedette.protocol.command.docs.CommandDoc;
import io.vedette.protocol.command.docs.CommandDocs;
import io.vedette.protocol.command.docs.DocArgument;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Generates every command that has keys from its documented syntax, so that a new command needs no
 * test code. Commands of one group share three keys.
 */
final class CommandTableMix implements CommandMix {
  private static final int KEYS_PER_GROUP = 3;
  private static final long FAR_UNIX_TIME_S = 4_000_000_000L;
  private static final String NONDETERMINISTIC = "nondeterministic_output";

  /**
   * Commands that cannot be compared: SPOP chooses at random, and the others name another server or
   * take a serialized value.
   */
  private static final Set<String> SKIPPED = Set.of("spop", "migrate", "restore", "restore-asking");

  private static final List<CommandDoc> COMMANDS =
      CommandDocs.standard().all().stream().filter(CommandTableMix::isGenerated).toList();

  private static final List<String> GROUPS =
      COMMANDS.stream().map(CommandDoc::group).distinct().toList();

  private final List<String> words = new ArrayList<>();
  private Draw draw;
  private String group;
  private int repeats;
  private long expiries;

  private static boolean isGenerated(CommandDoc doc) {
    CommandSpec spec = CommandTable.standard().find(doc.name());
    return !spec.keySpecs().isEmpty()
        && (spec.isWrite() || spec.has(CommandFlag.READONLY))
        && !spec.has(CommandFlag.ABSENT)
        && !spec.has(CommandFlag.ADMIN)
        && !spec.runsScript()
        && !SKIPPED.contains(spec.name());
  }

  static List<byte[]> keys() {
    return GROUPS.stream()
        .flatMap(
            group -> IntStream.range(0, KEYS_PER_GROUP).mapToObj(i -> Draw.bytes(group + "-" + i)))
        .toList();
  }

  @Override
  public String name() {
    return "table";
  }

  @Override
  public byte[][] next(Draw source) {
    draw = source;
    CommandDoc doc = draw.pick(COMMANDS);
    group = doc.group().equals("generic") ? draw.pick(GROUPS) : doc.group();
    repeats = 1 + draw.below(3);
    words.clear();
    words.addAll(List.of(doc.name().toUpperCase(Locale.ROOT).split("\\|")));
    doc.arguments().forEach(this::add);
    return words.stream().map(Draw::bytes).toArray(byte[][]::new);
  }

  private void add(DocArgument argument) {
    if (argument.flags().contains("optional") && !draw.oneIn(4)) {
      return;
    }
    for (int i = 0; i < (argument.flags().contains("multiple") ? repeats : 1); i++) {
      if (argument.token() != null && (i == 0 || argument.flags().contains("multiple_token"))) {
        // Each server would generate its own stream ID.
        words.add(argument.token().equals("*") ? ++expiries + "-0" : argument.token());
      }
      switch (argument.type()) {
        case ONEOF -> add(draw.pick(argument.arguments()));
        case BLOCK -> argument.arguments().forEach(this::add);
        case PURE_TOKEN -> {}
        case KEY -> words.add(group + "-" + draw.below(KEYS_PER_GROUP));
        default -> words.add(value(argument));
      }
    }
  }

  /**
   * Returns a value for an argument. Timeouts are short, and expiry times are far away and far
   * apart, so that no reply depends on time.
   */
  private String value(DocArgument argument) {
    String name = argument.name();
    if (name.equals("timeout") || "BLOCK".equals(argument.token())) {
      return name.equals("timeout") ? "0.002" : "2";
    } else if (argument.type() == ArgumentType.UNIX_TIME) {
      return (FAR_UNIX_TIME_S + draw.below(100)) + (name.contains("milli") ? "000" : "");
    } else if (name.equals("seconds") || name.equals("milliseconds")) {
      return (100 + ++expiries * 7_919 % 10_007) + (name.equals("seconds") ? "000" : "000000");
    } else if (name.startsWith("num")) {
      return Integer.toString(repeats);
    }
    return name.equals("min-idle-time") ? "0" : Integer.toString(draw.below(4));
  }

  @Override
  public ReplyRule rule(byte[][] command) {
    CommandSpec spec = CommandTable.standard().find(command[0], 0, command[0].length);
    if (spec.tips().contains(NONDETERMINISTIC + "_order")) {
      return ReplyRule.ANY_ORDER;
    }
    return spec.tips().contains(NONDETERMINISTIC) && !spec.isWrite() || spec.isContainer()
        ? ReplyRule.SAME_KIND
        : CommandTableMix::differOnlyInTimes;
  }

  private static boolean differOnlyInTimes(RespReply first, RespReply second) {
    if (!first.isAggregate() || !second.isAggregate()) {
      return first.equals(second) || ReplyRule.SOON_AFTER_MS.agree(first, second);
    }
    return first.items().size() == second.items().size()
        && IntStream.range(0, first.items().size())
            .allMatch(i -> differOnlyInTimes(first.items().get(i), second.items().get(i)));
  }
}
