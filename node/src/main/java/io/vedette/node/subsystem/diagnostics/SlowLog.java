package io.vedette.node.subsystem.diagnostics;

import io.vedette.node.stats.SlowCommand;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.client.SecretArguments;
import io.vedette.store.command.Session;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Iterator;

/**
 * Holds the most recent slow commands. The other logs of COMMANDLOG use it too, with a size in
 * bytes in place of the duration. Confined to the shard's thread.
 */
public final class SlowLog {
  private final ArrayDeque<SlowCommand> latestFirst = new ArrayDeque<>();
  private long nextId;

  void add(
      CommandSpec spec,
      Session by,
      CommandBatch batch,
      int command,
      long atMs,
      long tookMicros,
      DiagnosticsSettings limits,
      int maxEntries) {
    byte[][] arguments = arguments(spec, batch, command, limits);
    // A script has no address; the entry for the script call identifies the client.
    String address = by.client() == by ? by.remoteAddress() : "";
    latestFirst.addFirst(
        new SlowCommand(nextId++, atMs / 1000, tookMicros, arguments, address, by.name()));
    shrink(maxEntries);
  }

  /** Drops the oldest entries beyond {@code maxEntries}. */
  void shrink(int maxEntries) {
    while (latestFirst.size() > maxEntries) {
      latestFirst.removeLast();
    }
  }

  private static byte[][] arguments(
      CommandSpec spec, CommandBatch batch, int command, DiagnosticsSettings limits) {
    int maxArguments = limits.slowLogArguments;
    int all = batch.argumentCount(command);
    byte[][] kept = new byte[Math.min(all, maxArguments)][];
    for (int i = 0; i < kept.length; i++) {
      if (i == maxArguments - 1 && all > maxArguments) {
        kept[i] = text("... (" + (all - maxArguments + 1) + " more arguments)");
      } else if (SecretArguments.isSecret(spec, batch, command, i)) {
        kept[i] = text(SecretArguments.REDACTED);
      } else {
        kept[i] = argument(batch, command, i, limits.slowLogArgumentBytes);
      }
    }
    return kept;
  }

  private static byte[] argument(CommandBatch batch, int command, int argument, int maxBytes) {
    byte[] first = batch.copy(command, argument, maxBytes);
    int length = batch.length(command, argument);
    if (length <= maxBytes) {
      return first;
    }
    byte[] rest = text("... (" + (length - maxBytes) + " more bytes)");
    byte[] shown = Arrays.copyOf(first, maxBytes + rest.length);
    System.arraycopy(rest, 0, shown, maxBytes, rest.length);
    return shown;
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** The entries, the latest first. */
  Iterator<SlowCommand> entries() {
    return latestFirst.iterator();
  }

  /** Id of the latest entry; 0 if there is none. */
  long lastId() {
    return latestFirst.isEmpty() ? 0 : latestFirst.getFirst().id();
  }

  /** Returns the duration of the latest entry; 0 if there is none. */
  long lastMicros() {
    return latestFirst.isEmpty() ? 0 : latestFirst.getFirst().tookMicros();
  }

  int size() {
    return latestFirst.size();
  }

  void clear() {
    latestFirst.clear();
  }
}
