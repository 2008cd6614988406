package io.vedette.sentinel.redis.core;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A line of {@code sentinel.conf} that begins with {@code sentinel}.
 *
 * @param words the arguments after {@code sentinel}
 * @param isStandard whether the line has the default value and can be omitted
 */
public record StateLine(List<String> words, boolean isStandard) {
  /** The options that may occur several times per master. */
  private static final Set<String> REPEATED = Set.of("known-replica", "known-sentinel");

  public StateLine {
    words = List.copyOf(words);
  }

  /** Normalizes an option name from older Redis versions or Valkey. */
  static String option(String optionName) {
    return optionName
        .toLowerCase(Locale.ROOT)
        .replace("-slave", "-replica")
        .replace("primary-", "master-");
  }

  /** Returns the key that identifies a line's setting. Lines with the same key conflict. */
  public static List<String> subject(List<String> words) {
    String option = option(words.getFirst());
    if (REPEATED.contains(option)) {
      return List.of(option, String.join(" ", words.subList(1, words.size())));
    }
    if (option.equals("rename-command") && words.size() > 2) {
      return List.of(option, words.get(1), words.get(2).toUpperCase(Locale.ROOT));
    }
    return LocalSentinelSettings.isGlobalOption(option) || words.size() < 2
        ? List.of(option)
        : List.of(option, words.get(1));
  }
}
