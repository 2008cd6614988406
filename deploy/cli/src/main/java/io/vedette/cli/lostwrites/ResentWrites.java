package io.vedette.cli.lostwrites;

import io.vedette.protocol.aof.RepeatedWrites;
import io.vedette.protocol.aof.RepeatedWrites.Range;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which lost writes the cluster has resent. A write that was in flight counts as resent,
 * unless the new master's stream proves that no key of its group has been written since.
 */
final class ResentWrites {
  private final NavigableMap<Integer, Range> rangesByFirst = new TreeMap<>();
  private final Set<Long> resentGroups = new HashSet<>(Set.of(RepeatedWrites.MIGRATION));

  private ResentWrites() {}

  static ResentWrites of(LostWritesFile file, NewerWrites newer) {
    ResentWrites resent = new ResentWrites();
    file.repeated().forEach(range -> resent.rangesByFirst.put(range.first(), range));
    if (!resent.rangesByFirst.isEmpty()) {
      file.each(write ->
          resent
              .groupOf(write)
              .filter(_ -> newer.has(file, write).orElse(true))
              .ifPresent(resent.resentGroups::add));
    }
    return resent;
  }

  boolean has(LostWrite write) {
    return groupOf(write).filter(resentGroups::contains).isPresent();
  }

  boolean wasInFlight(LostWrite write) {
    return groupOf(write).isPresent();
  }

  private Optional<Long> groupOf(LostWrite write) {
    return Optional.ofNullable(rangesByFirst.floorEntry(write.number()))
        .map(Map.Entry::getValue)
        .filter(range -> write.number() <= range.last())
        .map(Range::group);
  }
}
