package io.vedette.cli.restore;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.cli.importer.destination.ParallelKeyWriter;
import io.vedette.cli.importer.value.DumpedKey;
import io.vedette.cli.importer.value.KeyScanner;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.slot.Slots;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The data in the target that a restore replaces: all keys and function libraries, or only the keys
 * that match the pattern.
 */
record ExistingData(ReconnectingClient target, KeyPlacement placement, Optional<String> pattern) {
  private static final int MAX_DELETE_PASSES = 5;

  /** Throws if the target has data that the restore would replace. */
  void requireNone() {
    if (pattern.isPresent()) {
      forMatchingKeys((_, keys) -> {
        throw refusal("keys that match the pattern, such as " + Latin1.quoted(keys.getFirst()));
      });
      return;
    }
    long keys = target.keyCount();
    if (keys > 0) {
      throw refusal(String.format(Locale.ROOT, "%,d keys", keys));
    }
    if (hasLibraries()) {
      throw refusal("function libraries");
    }
  }

  private ClusterException refusal(String data) {
    return new ClusterException(
        target.endpoint() + " already has " + data + "; use --replace to delete them first");
  }

  private boolean hasLibraries() {
    return !target.call("FUNCTION", "LIST").items().isEmpty();
  }

  /**
   * Writes the marker no later than the first deletion, so that no backup of the emptied database
   * counts as good. A target that is out of memory accepts the marker only afterwards.
   */
  void delete(ParallelKeyWriter writer, RestoreMarker marker, Consumer<String> log) {
    if (pattern.isPresent()) {
      writer.tryTransaction(0, List.<byte[][]>of(marker.command()));
      // A scan can miss keys during a failover, so only a pass that finds none is conclusive.
      for (int pass = 1; deleteMatchingKeys(writer); pass++) {
        if (pass == MAX_DELETE_PASSES) {
          log.accept("warning: clients keep writing keys that match the pattern; some may remain");
          break;
        }
      }
      return;
    }
    byte[][] flush = {Latin1.bytes("FLUSHALL")};
    if (!writer.tryTransaction(0, List.of(flush, marker.command()))) {
      writer.executeIdempotent(0, flush);
    }
    if (hasLibraries()) {
      writer.executeIdempotent(0, Latin1.command(List.of("FUNCTION", "FLUSH")));
    }
  }

  /** Returns whether the scan found any key. */
  private boolean deleteMatchingKeys(ParallelKeyWriter writer) {
    AtomicBoolean hasFound = new AtomicBoolean();
    forMatchingKeys((database, keys) -> {
      for (String key : keys) {
        if (database != 0 || !key.equals(RestoreMarker.KEY)) {
          hasFound.set(true);
          writer.write(database, DumpedKey.missing(key));
        }
      }
    });
    writer.drain();
    return hasFound.get();
  }

  /** Returns the memory that the keys that match the pattern use, by slot. */
  long[] matchingBytes() {
    long[] bytes = new long[Slots.COUNT];
    forMatchingKeys((database, keys) -> {
      List<Reply> sizes =
          target.ask(database, keys.stream().map(key -> List.of("MEMORY", "USAGE", key)).toList());
      for (int i = 0; i < keys.size(); i++) {
        if (sizes.get(i) instanceof Reply.Number(long size)) {
          bytes[placement.slotOf(Latin1.bytes(keys.get(i)))] += size;
        }
      }
    });
    return bytes;
  }

  private void forMatchingKeys(BiConsumer<Integer, List<String>> action) {
    for (int database : target.keyCounts().keySet()) {
      KeyScanner.matching(
          target, database, pattern.orElseThrow(), keys -> action.accept(database, keys));
    }
  }
}
