package io.vedette.protocol.topology;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The nodes that have been asked to leave the database. The setting {@value #SETTING} distributes
 * them to all processes as {@code NAME:INCARNATION ...}. A request applies to one incarnation, so a
 * restarted node stays until it is asked again.
 *
 * @param incarnations the incarnation for each node name; {@link #ANY} if the process was no longer
 *     known
 */
public record LeavingNodes(Map<String, Long> incarnations) {
  public static final String SETTING = "leaving-nodes";
  public static final LeavingNodes NONE = new LeavingNodes(Map.of());

  /** Matches any incarnation of the node. */
  public static final long ANY = 0;

  private static final int HEX = 16;

  public LeavingNodes {
    incarnations = Map.copyOf(incarnations);
  }

  /** Parses the setting. Skips unreadable entries, which may come from a later release. */
  public static LeavingNodes parse(String text) {
    Map<String, Long> found = new TreeMap<>();
    for (String word : text.split(" ")) {
      int colon = word.lastIndexOf(':');
      try {
        if (colon > 0) {
          found.put(
              word.substring(0, colon), Long.parseUnsignedLong(word.substring(colon + 1), HEX));
        }
      } catch (NumberFormatException e) {
        continue;
      }
    }
    return new LeavingNodes(found);
  }

  /** Whether this incarnation of the node has been asked to leave. */
  public boolean has(String name, long incarnation) {
    Long asked = incarnations.get(name);
    return asked != null && (asked == ANY || asked == incarnation);
  }

  /** Returns a copy with this incarnation, replacing any earlier one of the same node. */
  public LeavingNodes with(String name, long incarnation) {
    Map<String, Long> updated = new TreeMap<>(incarnations);
    updated.put(name, incarnation);
    return new LeavingNodes(updated);
  }

  public LeavingNodes without(String name) {
    Map<String, Long> updated = new TreeMap<>(incarnations);
    updated.remove(name);
    return new LeavingNodes(updated);
  }

  /** Returns the format that {@link #parse} reads. */
  @Override
  public String toString() {
    return new TreeMap<>(incarnations)
        .entrySet().stream()
            .map(node -> node.getKey() + ":" + Long.toUnsignedString(node.getValue(), HEX))
            .collect(Collectors.joining(" "));
  }
}
