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
  /** A master may have several of these. */
  private static final Set<String> REPEATED = Set.of("known-replica", "known-sentinel");

  public StateLine {
    words = List.copyOf(words);
  }

  /** The one name of an option that older Redis or Valkey spell in their own way. */
  static String option(String said) {
    return said.toLowerCase(Locale.ROOT)
        .replace("-slave", "-replica")
        .replace("primary-", "master-");
  }

  /** What a line is about, whatever it says: two with one subject cannot both hold. */
  public static List<String> subject(List<String> words) {
    String option = option(words.getFirst());
    if (REPEATED.contains(option)) {
      return List.of(option, String.join(" ", words.subList(1, words.size())));
    }
    if (option.equals("rename-command") && words.size() > 2) {
      return List.of(option, words.get(1), words.get(2).toUpperCase(Locale.ROOT));
    }
    return LocalSentinelSettings.isOfSentinel(option) || words.size() < 2
        ? List.of(option)
        : List.of(option, words.get(1));
  }
}
