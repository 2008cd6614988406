package io.vedette.tests.differential;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Decides whether two different replies are equivalent. An error matches only an equal error. */
@FunctionalInterface
public interface ReplyRule {
  /** Returns whether the replies are equivalent. Called only if their bytes differ. */
  boolean agree(RespReply redis, RespReply vedette);

  /** Accepts only identical bytes. */
  ReplyRule EXACT = (redis, vedette) -> false;

  /** Accepts aggregates with the same elements in any order. */
  ReplyRule ANY_ORDER =
      (redis, vedette) ->
          redis.type() == vedette.type()
              && redis.isAggregate()
              && vedette.isAggregate()
              && sorted(redis.items()).equals(sorted(vedette.items()));

  /** Accepts maps, or flat arrays of pairs, with the same pairs in any order. */
  ReplyRule PAIRS_IN_ANY_ORDER =
      (redis, vedette) ->
          redis.type() == vedette.type()
              && redis.isAggregate()
              && vedette.isAggregate()
              && sorted(pairs(redis.items())).equals(sorted(pairs(vedette.items())));

  /** Two nulls, two equal errors, or two replies of the same type with any content. */
  ReplyRule SAME_KIND =
      (redis, vedette) ->
          redis.type() == vedette.type()
              && redis.isNull() == vedette.isNull()
              && !redis.isError()
              && (!redis.isAggregate() || redis.items().size() == vedette.items().size());

  /** Accepts any cursor, and the same elements in any order. For scans that end in one call. */
  ReplyRule SCAN =
      (redis, vedette) ->
          redis.isAggregate()
              && vedette.isAggregate()
              && redis.items().size() == vedette.items().size()
              && (redis.items().getLast().equals(vedette.items().getLast())
                  || ANY_ORDER.agree(redis.items().getLast(), vedette.items().getLast()));

  /** For scans whose cursor and elements depend on each server's internal order. */
  ReplyRule OTHER_SCAN =
      (redis, vedette) ->
          redis.isAggregate()
              && vedette.isAggregate()
              && redis.items().size() == 2
              && vedette.items().size() == 2;

  /** {@code OBJECT ENCODING}: INCRBYFLOAT leaves a string in Redis and an integer in Vedette. */
  ReplyRule NUMBER_KEPT_AS_TEXT =
      (redis, vedette) -> "embstr".equals(redis.text()) && "int".equals(vedette.text());

  /** Errors that are equal up to the first unprintable byte, which Redis emits raw or stops at. */
  ReplyRule SAME_ERROR =
      (redis, vedette) ->
          redis.isError()
              && redis.type() == vedette.type()
              && vedette.text().length() > printable(vedette.text()).length()
              && redis.text().startsWith(printable(vedette.text()));

  /** Times in seconds that differ only by the delay between the two executions. */
  ReplyRule SOON_AFTER_S = near(5);

  /** Like {@link #SOON_AFTER_S}, in milliseconds. */
  ReplyRule SOON_AFTER_MS = near(5_000);

  /** Accepts numbers within a tolerance. Small ones, such as -1 and -2, must be equal. */
  static ReplyRule near(long tolerance) {
    return (redis, vedette) -> {
      if (redis.type() != ':' || vedette.type() != ':') {
        return false;
      }
      long a = Long.parseLong(redis.text());
      long b = Long.parseLong(vedette.text());
      return a > tolerance && b > tolerance && Math.abs(a - b) <= tolerance;
    };
  }

  private static String printable(String text) {
    return text.replaceFirst("(?s)[^ -~].*", "");
  }

  private static List<RespReply> sorted(List<RespReply> items) {
    List<RespReply> copy = new ArrayList<>(items);
    copy.sort(Comparator.comparing(RespReply::toString));
    return copy;
  }

  private static List<RespReply> pairs(List<RespReply> items) {
    List<RespReply> pairs = new ArrayList<>();
    for (int i = 0; i + 1 < items.size(); i += 2) {
      pairs.add(new RespReply('*', null, items.subList(i, i + 2)));
    }
    return pairs;
  }
}
