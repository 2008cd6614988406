package io.vedette.node.proxy.sample;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.slot.SampledName;
import io.vedette.protocol.slot.Slots;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Collects the first distinct keys of one transaction or script. Confined to one event loop. */
public final class KeySample {
  private static final int MAX_BYTES = 2048;
  private static final int STRING_OVERHEAD_BYTES = 48;

  private final Set<String> names = new LinkedHashSet<>();
  private final Consumer<List<String>> destination;
  private int bytes;

  KeySample(Consumer<List<String>> destination) {
    this.destination = destination;
  }

  /** Adds the keys that a command declares. */
  public void addKeys(CommandBatch batch, int command, CommandSpec spec) {
    for (int key : spec.keysIn(batch, command, 0)) {
      int offset = batch.offset(command, key);
      int length = batch.length(command, key);
      // Any shard forwards the message of a channel without a hash tag.
      if (!spec.isPlainPublish() || Slots.hasHashTag(batch.bytes(), offset, length)) {
        add(batch.bytes(), offset, length);
      }
    }
  }

  public void addKey(byte[] key) {
    add(key, 0, key.length);
  }

  private void add(byte[] data, int offset, int length) {
    if (bytes < MAX_BYTES) {
      String name = SampledName.of(data, offset, length);
      if (names.add(name)) {
        bytes += STRING_OVERHEAD_BYTES + name.length();
      }
    }
  }

  /** Hands the sample to its {@link KeySampler}. */
  public void complete() {
    destination.accept(List.copyOf(names));
  }
}
