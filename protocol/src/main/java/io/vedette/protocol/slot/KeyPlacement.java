package io.vedette.protocol.slot;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;

/**
 * Maps a key to its hash slot. It takes the key's hash tag, or else the whole key, shortens that to
 * the part that a placement rule matches, and hashes the result. Immutable.
 *
 * <p>A set of slots denotes keys only together with a placement, so take both from the same
 * topology or backup.
 */
public final class KeyPlacement {

  /** The result for a prefix that does not determine a slot. */
  public static final int ANY_SLOT = -1;

  public static final int MAX_RULES = 64;

  /** The hash tag of the slot that carries untagged channels. No rule may change that slot. */
  public static final String CHANNEL_TAG = "{pubsub}";

  /** The placement without rules, which is that of Redis Cluster. */
  public static final KeyPlacement DEFAULT = new KeyPlacement(List.of());

  private final List<String> texts;
  private final PlacementRule[] rules;

  private KeyPlacement(List<String> texts) {
    this.texts = texts;
    this.rules = texts.stream().map(PlacementRule::new).toArray(PlacementRule[]::new);
  }

  /**
   * Returns the placement with these rules, whose order does not matter.
   *
   * @throws IllegalArgumentException with a message for the operator, if the rules are invalid
   */
  public static KeyPlacement of(Collection<String> rules) {
    if (rules.isEmpty()) {
      return DEFAULT;
    }
    if (rules.size() > MAX_RULES) {
      throw new IllegalArgumentException(
          "a database can have at most " + MAX_RULES + " placement rules");
    }
    KeyPlacement placement = new KeyPlacement(rules.stream().distinct().sorted().toList());
    placement.validate();
    return placement;
  }

  /**
   * Parses the result of {@link #toString}.
   *
   * @throws IllegalArgumentException if the rules are invalid
   */
  public static KeyPlacement parse(String text) {
    return text.isEmpty() ? DEFAULT : of(List.of(text.split(",", -1)));
  }

  private void validate() {
    byte[] tag = CHANNEL_TAG.getBytes(StandardCharsets.US_ASCII);
    int tagEnd = tag.length - 1;
    for (int i = 0; i < rules.length; i++) {
      int end = rules[i].match(tag, 1, tagEnd);
      if (end != PlacementRule.NO_MATCH && end != tagEnd) {
        throw new IllegalArgumentException(
            "placement rule '"
                + texts.get(i)
                + "' matches the reserved hash tag "
                + CHANNEL_TAG
                + ": use a longer prefix");
      }
      for (int j = 0; j < i; j++) {
        if (rules[j].overlaps(rules[i])) {
          throw new IllegalArgumentException(
              "placement rules '"
                  + texts.get(j)
                  + "' and '"
                  + texts.get(i)
                  + "' overlap: keep one of them");
        }
      }
    }
  }

  /** Returns the rules in sorted order. */
  public List<String> rules() {
    return texts;
  }

  public boolean hasRules() {
    return rules.length > 0;
  }

  /** Whether a rule matches the start of a key. */
  public boolean hasRuleFor(byte[] data, int offset, int length) {
    for (PlacementRule rule : rules) {
      if (rule.match(data, offset, offset + length) != PlacementRule.NO_MATCH) {
        return true;
      }
    }
    return false;
  }

  public int slotOf(byte[] key) {
    return slotOf(key, 0, key.length);
  }

  public int slotOf(byte[] data, int offset, int length) {
    int tagSlot = slotOfPrefix(data, offset, length);
    return tagSlot != ANY_SLOT ? tagSlot : hash(data, offset, offset + length);
  }

  /**
   * Returns the slot of all keys that start with these bytes, or {@link #ANY_SLOT}. A rule alone
   * does not determine it, because the rest of a key can contain a hash tag.
   */
  public int slotOfPrefix(byte[] data, int offset, int length) {
    int end = offset + length;
    int open = Slots.indexOf('{', data, offset, end);
    int close = Slots.indexOf('}', data, open, end);
    return close < end && close > open + 1 ? hash(data, open + 1, close) : ANY_SLOT;
  }

  private int hash(byte[] data, int from, int to) {
    for (PlacementRule rule : rules) {
      int end = rule.match(data, from, to);
      if (end != PlacementRule.NO_MATCH) {
        return Slots.hash(data, from, end);
      }
    }
    return Slots.hash(data, from, to);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof KeyPlacement placement && placement.texts.equals(texts);
  }

  @Override
  public int hashCode() {
    return texts.hashCode();
  }

  /** Returns the rules with commas between them; empty if there are none. */
  @Override
  public String toString() {
    return String.join(",", texts);
  }
}
