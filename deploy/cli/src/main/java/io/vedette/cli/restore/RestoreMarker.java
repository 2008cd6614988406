package io.vedette.cli.restore;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.cli.importer.destination.ParallelKeyWriter;
import io.vedette.client.Reply;
import io.vedette.protocol.rdb.CutFields;
import io.vedette.runtime.config.ByteStrings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The value of a key that exists in the target while a restore is unfinished. It lets the same
 * restore continue in a database that is no longer empty.
 *
 * @param fingerprint see {@link RestorePlan#fingerprint}
 * @param input see {@link RestoreInput#name}
 */
record RestoreMarker(String fingerprint, String input) {
  static final String KEY = CutFields.RESTORE_MARKER;

  static Optional<RestoreMarker> read(ReconnectingClient target) {
    String[] parts =
        target.call("GET", KEY) instanceof Reply.Text(String value)
            ? ByteStrings.decode(value).split(" ", 2)
            : new String[0];
    return parts.length == 2
        ? Optional.of(new RestoreMarker(parts[0], parts[1]))
        : Optional.empty();
  }

  void write(ParallelKeyWriter writer) {
    writer.executeIdempotent(0, command());
  }

  byte[][] command() {
    byte[] value = (fingerprint + " " + input).getBytes(StandardCharsets.UTF_8);
    return new byte[][] {Latin1.bytes("SET"), Latin1.bytes(KEY), value};
  }

  static void delete(ParallelKeyWriter writer) {
    writer.executeIdempotent(0, Latin1.command(List.of("DEL", KEY)));
  }
}
