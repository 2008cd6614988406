package io.vedette.cli.lostwrites;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.RespClient;
import io.vedette.protocol.aof.AofCommandSplitter;
import io.vedette.protocol.aof.AofException;
import io.vedette.protocol.resp.CommandBatch;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the keys that were written after the lost writes. It reads the current master's replication
 * stream from the offset at which the two histories diverge. Any other key still has its earlier
 * value.
 */
public final class NewerWrites {
  private static final int TIMEOUT_MS = 30_000;
  private static final int PIECE_BYTES = 64 * 1024;

  private final Function<LostWritesFile, Optional<Address>> masters;
  private final ClientAccess access;
  private final Map<LostWritesFile, Optional<Set<String>>> known = new HashMap<>();

  /**
   * @param masters returns the current master of a file's shard
   */
  public NewerWrites(Function<LostWritesFile, Optional<Address>> masters, ClientAccess access) {
    this.masters = masters;
    this.access = access;
  }

  /** Returns an instance with no master to query. */
  public static NewerWrites unknown() {
    return new NewerWrites(_ -> Optional.empty(), ClientAccess.OPEN);
  }

  /**
   * Returns whether a key of the write has been written since; empty if the replication stream is
   * unavailable.
   */
  Optional<Boolean> has(LostWritesFile file, LostWrite write) {
    return known
        .computeIfAbsent(file, this::read)
        .map(places -> write.places().stream().anyMatch(places::contains));
  }

  private Optional<Set<String>> read(LostWritesFile file) {
    return masters
        .apply(file)
        .flatMap(master -> {
          try (RespClient client = RespClient.connect(master, TIMEOUT_MS, access)) {
            return read(client.withBytes(), file.head().sharedBytes());
          } catch (IOException | AofException e) {
            return Optional.empty();
          }
        });
  }

  private static Optional<Set<String>> read(RespClient client, long sharedBytes)
      throws IOException, AofException {
    Map<String, String> info = client.require("INFO", "replication").infoFields();
    long endBytes = number(info, "master_repl_offset");
    long firstByte = number(info, "repl_backlog_first_byte_offset");
    // PSYNC would start a full resync if the backlog does not reach back far enough.
    if (!"master".equals(info.get("role"))
        || firstByte < 1
        || firstByte > sharedBytes + 1
        || endBytes < sharedBytes) {
      return Optional.empty();
    }
    String next = Long.toString(sharedBytes + 1);
    if (!client.call("PSYNC", info.get("master_replid"), next).text().startsWith("CONTINUE")) {
      return Optional.empty();
    }
    Places places = new Places();
    AofCommandSplitter commands = new AofCommandSplitter(places, 0);
    for (long left = endBytes - sharedBytes; left > 0; ) {
      byte[] piece = client.input().readNBytes((int) Math.min(PIECE_BYTES, left));
      if (piece.length == 0) {
        return Optional.empty();
      }
      commands.onCommands(piece, 0, piece.length, endBytes - left, endBytes - left);
      left -= piece.length;
    }
    return places.all ? Optional.empty() : Optional.of(places.written);
  }

  private static long number(Map<String, String> info, String field) {
    String value = info.getOrDefault(field, "");
    return value.matches("\\d{1,18}") ? Long.parseLong(value) : -1;
  }

  private static final class Places implements AofCommandSplitter.Listener {
    private final Set<String> written = new HashSet<>();

    /** Whether the stream contains FLUSHALL, FLUSHDB or SWAPDB. */
    private boolean all;

    @Override
    public void command(CommandBatch batch, int command, int database, long offset) {
      LostWrite write = LostWrite.of(0, -1, database, batch, command);
      written.addAll(write.places());
      all |= write.arguments().getFirst().matches("(?i)flushall|flushdb|swapdb");
    }
  }
}
