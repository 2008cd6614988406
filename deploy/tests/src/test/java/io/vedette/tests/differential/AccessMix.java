package io.vedette.tests.differential;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.command.docs.CommandDoc;
import io.vedette.protocol.command.docs.CommandDocs;
import io.vedette.protocol.resp.CommandBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates users with random ACL rules, and checks their permissions for random commands. */
final class AccessMix implements CommandMix {
  private static final String USER = "ann";

  /** The index of the command after {@code ACL DRYRUN user}. */
  private static final int DRYRUN_COMMAND = 3;

  /** Unsupported commands of later servers, which ACL rules may name. */
  private static final Pattern UNDOCUMENTED_NEWER =
      Pattern.compile("himport|saddex|spersist|sp?(ttl|expire.*)");

  /** Commands whose arity differs in Redis 7.0. */
  private static final Set<String> CHANGED_ARITY =
      Set.of("command|getkeys", "command|getkeysandflags", "zrank", "zrevrank");

  private static final List<String> COMMANDS =
      IntStream.range(0, CommandTable.standard().size())
          .mapToObj(id -> CommandTable.standard().byId(id))
          .filter(spec -> spec.isListed() && !isNewer(spec.name()))
          .map(CommandSpec::name)
          .toList();

  private static final List<String> CATEGORIES =
      Stream.of(CommandCategory.values()).map(CommandCategory::text).toList();

  private static final List<String> PATTERNS = List.of("*", "a*", "?", "k[12]", "abc", "a", "\\a");

  private static final List<String> WORDS =
      List.of(
          "a", "b", "abc", "k1", "k3", "0", "1", "2", "STREAMS", "GET", "BY", "STORE", "LEFT",
          "EX");

  private static final List<String> FLAGS =
      List.of(
          "on",
          "off",
          "nopass",
          "resetpass",
          ">x",
          "<x",
          "clearselectors",
          "reset",
          "resetkeys",
          "allkeys",
          "allchannels",
          "resetchannels",
          "allcommands",
          "nocommands",
          "+@all",
          "-@all");

  private static final Pattern VERDICT =
      Pattern.compile(
          "permissions to (run|access) the '(.*)'( command| key| channel)", Pattern.DOTALL);

  /** Whether Redis 7.0 lacks the command, or has a different arity for it. */
  private static boolean isNewer(String name) {
    CommandDoc doc = CommandDocs.standard().find(name);
    return doc == null
        ? UNDOCUMENTED_NEWER.matcher(name).matches()
        : CHANGED_ARITY.contains(name) || isNewerThanRedis70(doc.since());
  }

  private static boolean isNewerThanRedis70(String version) {
    int[] parts = Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
    return Arrays.compare(parts, new int[] {7, 1}) >= 0;
  }

  @Override
  public String name() {
    return "access";
  }

  @Override
  public byte[][] next(Draw draw) {
    List<String> words = new ArrayList<>(List.of("ACL"));
    switch (draw.below(12)) {
      case 0, 1 -> {
        words.addAll(List.of("SETUSER", USER));
        if (draw.oneIn(2)) {
          words.add("reset");
        }
        for (int i = draw.below(6); i >= 0; i--) {
          words.add(rule(draw));
        }
      }
      case 2 -> words.addAll(List.of("GETUSER", USER));
      default -> {
        words.addAll(List.of("DRYRUN", USER));
        words.addAll(List.of(draw.pick(COMMANDS).split("\\|")));
        for (int i = draw.below(6); i > 0; i--) {
          words.add(draw.pick(WORDS));
        }
      }
    }
    return words.stream().map(Draw::bytes).toArray(byte[][]::new);
  }

  private static String rule(Draw draw) {
    if (draw.oneIn(8)) {
      return "(" + simple(draw) + " " + simple(draw) + ")";
    }
    return draw.oneIn(6) ? draw.pick(FLAGS) : simple(draw);
  }

  private static String simple(Draw draw) {
    String sign = draw.oneIn(3) ? "-" : "+";
    return switch (draw.below(6)) {
      case 0 -> "~" + draw.pick(PATTERNS);
      case 1 -> draw.pick(List.of("%R~", "%W~", "%RW~", "%w~", "%")) + draw.pick(PATTERNS);
      case 2 -> "&" + draw.pick(PATTERNS);
      case 3 -> sign + "@" + draw.pick(CATEGORIES);
      default -> sign + draw.pick(COMMANDS);
    };
  }

  /** Redis 7.2 words denials and lists commands differently from 7.0. */
  @Override
  public ReplyRule rule(byte[][] command) {
    boolean isUnjudged = lacksKeys(command);
    return (redis, vedette) ->
        redis.isAggregate()
            ? vedette.isAggregate() && told(redis).equals(told(vedette))
            : !redis.isNull()
                && !vedette.isNull()
                && (isUnjudged && redis.text().equals("OK")
                    || verdict(redis).equals(verdict(vedette)));
  }

  /** Redis checks none of a command's keys if it cannot extract all of them. */
  private static boolean lacksKeys(byte[][] command) {
    if (command.length <= DRYRUN_COMMAND || !new String(command[1], US_ASCII).equals("DRYRUN")) {
      return false;
    }
    CommandBatch batch = new CommandBatch();
    batch.addCommand(List.of(command).subList(DRYRUN_COMMAND, command.length));
    CommandSpec spec = CommandTable.standard().find(new String(command[DRYRUN_COMMAND], US_ASCII));
    return spec != null
        && spec.keySpecs().stream().anyMatch(keys -> keys.place().in(batch, 0, 0).length == 0);
  }

  /** Extracts the passwords, keys and channels from a reply to ACL GETUSER. */
  private static List<RespReply> told(RespReply user) {
    return List.of(user.items().get(3), user.items().get(7), user.items().get(9));
  }

  private static String verdict(RespReply reply) {
    Matcher verdict = VERDICT.matcher(reply.text());
    return verdict.find() ? verdict.group() : reply.text();
  }

  @Override
  public boolean supportsAllStyles() {
    return false;
  }
}
