package io.vedette.tests.differential;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A mix defined by weighted templates, such as {@code SET k v NX|XX? EX+t|KEEPTTL? GET?}.
 *
 * <p>Spaces separate the tokens. {@code a|b} is a choice, {@code a+b} is a sequence, a trailing
 * {@code ?} makes a token optional, and {@code ...} repeats it one to four times. Placeholders
 * defined with {@link #word} get random values; other tokens are literal. Predefined: {@code k}
 * key, {@code v} value, {@code i} boundary integer, {@code n} number below 20, {@code f} float,
 * {@code t} TTL, {@code m} member.
 *
 * <p>A few commands are mutated: an argument is added, removed, replaced or converted to lower
 * case.
 */
public abstract class FormMix implements CommandMix {
  private static final int SPOILT_ONE_IN = 20;
  private static final int OPTIONAL_ONE_IN = 3;
  private static final int MAX_REPEATS = 4;

  private final String name;
  private final NavigableMap<Integer, String[]> forms = new TreeMap<>();
  private final Map<String, Function<Draw, byte[]>> words = new HashMap<>();
  private final Map<String, ReplyRule> rules = new HashMap<>();
  private int weights;

  protected FormMix(String name) {
    this.name = name;
    word("k", Draw::key);
    word("v", Draw::value);
    word("i", Draw::integer);
    word("n", draw -> draw.number(20));
    word("f", Draw::floating);
    word("t", Draw::timeToLive);
    word("m", Draw::member);
    rule("TTL", ReplyRule.SOON_AFTER_S);
    rule("PTTL", ReplyRule.SOON_AFTER_MS);
    rule("EXPIRETIME", ReplyRule.SOON_AFTER_S);
    rule("PEXPIRETIME", ReplyRule.SOON_AFTER_MS);
    rule("KEYS", ReplyRule.ANY_ORDER);
    rule("SCAN", ReplyRule.SCAN);
    rule("RANDOMKEY", ReplyRule.SAME_KIND);
  }

  /** Adds a form; it is drawn in proportion to its weight. */
  protected final void form(int weight, String form) {
    forms.put(weights, form.split(" "));
    weights += weight;
  }

  /** Defines a placeholder for the templates. */
  protected final void word(String word, Function<Draw, byte[]> drawn) {
    words.put(word, drawn);
  }

  /** Sets how a command's replies are compared. The default is byte for byte. */
  protected final void rule(String command, ReplyRule rule) {
    rules.put(command, rule);
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final String toString() {
    return name;
  }

  @Override
  public ReplyRule rule(byte[][] command) {
    String called = new String(command[0], ISO_8859_1);
    return rules.getOrDefault(called.toUpperCase(Locale.ROOT), ReplyRule.EXACT);
  }

  /** Skips commands that would create huge strings, and syntax that Redis 7.0 does not accept. */
  @Override
  public byte[][] next(Draw draw) {
    byte[][] command = any(draw);
    while (command.length > 2 && (isHuge(command) || hasNewerSyntax(command))) {
      command = any(draw);
    }
    return command;
  }

  /** Whether a command is BITCOUNT without an end, or reads a stream with the ID {@code +}. */
  private static boolean hasNewerSyntax(byte[][] command) {
    if (isNamed(command, "XREAD") || isNamed(command, "XREADGROUP")) {
      return Arrays.stream(command).anyMatch(word -> Arrays.equals(word, Draw.bytes("+")));
    }
    return isNamed(command, "BITCOUNT") && command.length == 3;
  }

  private static boolean isHuge(byte[][] command) {
    String name = new String(command[0], ISO_8859_1).toUpperCase(Locale.ROOT);
    if (name.endsWith("RANDFIELD") || name.endsWith("RANDMEMBER")) {
      // Redis returns as many elements as a negative count asks for, which may never finish.
      return new String(command[2], ISO_8859_1).matches("-[0-9]{4,}");
    }
    if (!name.equals("SETBIT") && !name.equals("SETRANGE") && !name.startsWith("BITFIELD")) {
      return false;
    }
    for (int i = 2; i < command.length; i++) {
      boolean place = i == 2 || new String(command[i - 1], ISO_8859_1).matches("[iu][0-9]+");
      String text = new String(command[i], ISO_8859_1);
      if (place && text.matches("#?[0-9]{7,18}")) {
        return Long.parseLong(text.replace("#", "")) >> 33 == 0;
      }
    }
    return false;
  }

  private byte[][] any(Draw draw) {
    List<byte[]> command = new ArrayList<>();
    for (String word : forms.floorEntry(draw.below(weights)).getValue()) {
      add(command, word, draw);
    }
    if (draw.oneIn(SPOILT_ONE_IN)) {
      spoil(command, draw);
    }
    return command.toArray(byte[][]::new);
  }

  private void add(List<byte[]> command, String word, Draw draw) {
    if (word.endsWith("?")) {
      if (draw.oneIn(OPTIONAL_ONE_IN)) {
        addOneOf(command, word.substring(0, word.length() - 1), draw);
      }
    } else if (word.endsWith("...")) {
      for (int i = draw.below(MAX_REPEATS); i >= 0; i--) {
        addOneOf(command, word.substring(0, word.length() - 3), draw);
      }
    } else {
      addOneOf(command, word, draw);
    }
  }

  private void addOneOf(List<byte[]> command, String word, Draw draw) {
    String[] choices = word.split("\\|");
    for (String part : choices[draw.below(choices.length)].split("\\+")) {
      Function<Draw, byte[]> drawn = words.get(part);
      command.add(drawn == null ? Draw.bytes(part) : drawn.apply(draw));
    }
  }

  private static void spoil(List<byte[]> command, Draw draw) {
    int last = command.size() - 1;
    switch (draw.below(5)) {
      case 0 -> command.add(draw.value());
      case 1 -> {
        if (last > 0) {
          command.remove(last);
        }
      }
      case 2 -> {
        if (last > 0) {
          command.set(1 + draw.below(last), draw.integer());
        }
      }
      case 3 -> {
        if (last > 0) {
          command.set(1 + draw.below(last), draw.value());
        }
      }
      default -> command.replaceAll(FormMix::small);
    }
  }

  private static byte[] small(byte[] word) {
    byte[] copy = word.clone();
    for (int i = 0; i < copy.length; i++) {
      if (copy[i] >= 'A' && copy[i] <= 'Z') {
        copy[i] += 'a' - 'A';
      }
    }
    return copy;
  }

  /**
   * Returns whether a CONFIG SET uses a small integer. If only one server accepted the value, all
   * later replies could differ.
   */
  protected static boolean setsPlainLimit(byte[][] command) {
    return command.length == 4 && new String(command[3], ISO_8859_1).matches("-?\\d{1,3}");
  }

  /** Compares the command's name, ignoring case. */
  protected static boolean isNamed(byte[][] command, String name) {
    return new String(command[0], ISO_8859_1).equalsIgnoreCase(name);
  }

  /** Returns whether a scan starts at cursor 0 with a COUNT that finishes it in one call. */
  protected static boolean isWholeScan(byte[][] command) {
    return command.length > 4
        && new String(command[2], ISO_8859_1).equals("0")
        && new String(command[4], ISO_8859_1).equals("1000");
  }
}
