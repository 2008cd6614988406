package io.vedette.runtime;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Redis version that Vedette reports. Clients use it to choose commands and options.
 *
 * @param number the version as scripts see it: one byte each for major, minor and patch
 */
public record RedisVersion(int number) {
  /** The version that earlier releases reported, and that their clusters keep. */
  public static final RedisVersion LEGACY = new RedisVersion(0x070204);

  /** The newest version whose core data types are all supported. Redis 8.8 adds arrays. */
  public static final RedisVersion CURRENT = new RedisVersion(0x080602);

  private static final int MAX_PART = 255;

  /** Parses a version such as {@code 7.2.4}; empty if it is malformed. */
  public static Optional<RedisVersion> parse(String text) {
    Matcher parts = Pattern.compile("([1-9]\\d{0,2})\\.(\\d{1,3})\\.(\\d{1,3})").matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int number = 0;
    for (int i = 1; i <= parts.groupCount(); i++) {
      int part = Integer.parseInt(parts.group(i));
      if (part > MAX_PART) {
        return Optional.empty();
      }
      number = number << 8 | part;
    }
    return Optional.of(new RedisVersion(number));
  }

  public String text() {
    return (number >> 16) + "." + (number >> 8 & MAX_PART) + "." + (number & MAX_PART);
  }
}
