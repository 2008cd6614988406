package io.vedette.tests.differential;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;

/**
 * Generates random scripts with command calls, nested tables, caught and uncaught errors, boundary
 * numbers and binary strings.
 */
final class ScriptMix implements CommandMix {
  private static final List<String> NUMBERS =
      List.of(
          "0",
          "1",
          "-1",
          "3.99",
          "-3.99",
          "2^31",
          "2^53",
          "2^53+1",
          "-2^63",
          "2^63",
          "2^64",
          "1e30",
          "0/0",
          "1/0",
          "-1/0",
          "1e15",
          "123456789012");

  private static final List<String> WHOLE = List.of("0", "1", "-1", "7", "100", "65536", "-42");

  private static final List<String> NOT_ALLOWED =
      List.of(
          "'nosuch'",
          "'get'",
          "'subscribe','a'",
          "'psubscribe','a*'",
          "'config','get','*'",
          "",
          "{}",
          "nil",
          "'incr','a','b'",
          "'object','nosuch','a'",
          "'eval','return 1',0",
          "'multi'",
          "true");

  private static final List<String> COMMANDS =
      List.of(
          "'set',KEYS[1],ARGV[1]",
          "'get',KEYS[1]",
          "'append',KEYS[1],ARGV[1]",
          "'incr',KEYS[1]",
          "'incrby',KEYS[1],N",
          "'del',KEYS[1],KEYS[2]",
          "'exists',KEYS[1],KEYS[2]",
          "'type',KEYS[1]",
          "'rpush',KEYS[1],ARGV[1],ARGV[2],N",
          "'lrange',KEYS[1],0,-1",
          "'lpop',KEYS[1]",
          "'rpoplpush',KEYS[1],KEYS[2]",
          "'hset',KEYS[1],ARGV[1],ARGV[2]",
          "'hget',KEYS[1],ARGV[1]",
          "'hincrby',KEYS[1],'n',N",
          "'sadd',KEYS[1],ARGV[1],N",
          "'sismember',KEYS[1],ARGV[1]",
          "'scard',KEYS[1]",
          "'zadd',KEYS[1],N,ARGV[1]",
          "'zrange',KEYS[1],0,-1,'withscores'",
          "'zscore',KEYS[1],ARGV[1]",
          "'expire',KEYS[1],100000000",
          "'persist',KEYS[1]",
          "'rename',KEYS[1],KEYS[2]",
          "'mget',KEYS[1],KEYS[2]",
          "'echo',ARGV[1]",
          "'setrange',KEYS[1],3,ARGV[2]",
          "'strlen',KEYS[1]",
          "'ping'",
          "'select',0");

  @Override
  public String name() {
    return "scripts";
  }

  @Override
  public byte[][] next(Draw draw) {
    StringBuilder script = new StringBuilder();
    if (draw.oneIn(12)) {
      script.append(
          draw.pick(
              List.of(
                  "#!lua\n",
                  "#!lua flags=no-writes\n",
                  "#!lua flags=allow-oom,x\n",
                  "#!js\n",
                  "#!lua a=b\n",
                  "#!lua")));
    }
    if (draw.oneIn(4)) {
      script.append("redis.setresp(3) ");
    }
    int statements = draw.below(4);
    for (int i = 0; i < statements; i++) {
      script.append(statement(draw)).append(draw.oneIn(3) ? "\n" : " ");
    }
    if (!draw.oneIn(20)) {
      script.append("return ").append(value(draw, 0));
    }
    String name = draw.oneIn(8) ? "EVAL_RO" : "EVAL";
    return new byte[][] {
      Draw.bytes(name),
      script.toString().getBytes(ISO_8859_1),
      draw.oneIn(60) ? draw.integer() : Draw.bytes("2"),
      draw.key(),
      draw.key(),
      draw.value(),
      draw.oneIn(2) ? draw.value() : draw.member()
    };
  }

  private static String statement(Draw draw) {
    return switch (draw.below(9)) {
      case 0 -> "local t = {} for i = 1, " + draw.below(5) + " do t[i] = i * 2 end";
      case 1 -> "if redis.call('exists', KEYS[1]) == 1 then " + call(draw) + " end";
      case 2 -> "for i = 1, 3 do " + call(draw) + " end";
      case 3 -> "local ok, e = pcall(function() return " + call(draw) + " end)";
      default -> call(draw);
    };
  }

  private static String call(Draw draw) {
    String function = draw.oneIn(3) ? "redis.call(" : "redis.pcall(";
    String words = draw.oneIn(25) ? draw.pick(NOT_ALLOWED) : draw.pick(COMMANDS);
    return function + words.replace("N", draw.pick(WHOLE)) + ")";
  }

  private static String value(Draw draw, int depth) {
    return switch (draw.below(depth > 4 ? 8 : 14)) {
      case 0 -> draw.pick(NUMBERS);
      case 1 -> draw.pick(List.of("true", "false", "nil", "redis.call", "KEYS", "ARGV", "#ARGV"));
      case 2 -> "ARGV[" + (1 + draw.below(3)) + "]";
      case 3 -> "'" + draw.pick(List.of("", "x", "\\0\\255", "a\\r\\nb", "\\195(")) + "'";
      case 4 -> "{" + reply(draw) + "}";
      case 5 -> "redis.error_reply(" + text(draw) + ")";
      case 6 -> "redis.status_reply(" + text(draw) + ")";
      case 7 -> draw.oneIn(6) ? "error(" + text(draw) + ")" : "tostring(" + text(draw) + ")";
      case 8, 9 -> call(draw);
      default -> {
        StringBuilder table = new StringBuilder("{");
        int elements = draw.below(4);
        for (int i = 0; i < elements; i++) {
          table.append(i == 0 ? "" : ",").append(value(draw, depth + 1));
        }
        yield table.append("}").toString();
      }
    };
  }

  private static String reply(Draw draw) {
    return switch (draw.below(7)) {
      case 0 -> "ok=" + text(draw);
      case 1 -> "err=" + text(draw);
      case 2 -> "double=" + draw.pick(List.of("3.5", "1e100", "'x'", "-2", "1/0"));
      case 3 -> "big_number='12345678901234567890'";
      case 4 -> "map={a=" + draw.pick(NUMBERS) + "}";
      case 5 -> "set={m=true}";
      default -> "verbatim_string={string='s',format='txt'}";
    };
  }

  private static String text(Draw draw) {
    return draw.pick(
        List.of(
            "'MY text'", "'word'", "''", "'-CODE x'", "'two\\nlines'", "12", "nil", "'ERR a b'"));
  }

  @Override
  public ReplyRule rule(byte[][] command) {
    return ReplyRule.EXACT;
  }
}
