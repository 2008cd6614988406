package io.vedette.protocol.topology;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.slot.Slots;
import java.nio.charset.StandardCharsets;

/**
 * Maps a channel of PUBLISH to the key name by which it is routed and locked. All channels without
 * a hash tag share one slot. One master then orders their messages, so that they can be pipelined.
 */
public final class ChannelKeys {

  public static final int SHARED_SLOT =
      KeyPlacement.DEFAULT.slotOf(KeyPlacement.CHANNEL_TAG.getBytes(StandardCharsets.US_ASCII));

  private ChannelKeys() {}

  public static int slotOf(KeyPlacement placement, byte[] bytes, int offset, int length) {
    return sharesSlot(bytes, offset, length)
        ? SHARED_SLOT
        : placement.slotOf(bytes, offset, length);
  }

  /** Returns a name in the channel's slot, with one char per byte. */
  public static String keyOf(byte[] bytes, int offset, int length) {
    String channel = new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
    return sharesSlot(bytes, offset, length) ? KeyPlacement.CHANNEL_TAG + channel : channel;
  }

  /** Whether a command is a PUBLISH on a channel of the shared slot. */
  public static boolean usesSharedSlot(CommandSpec spec, CommandBatch batch, int command) {
    return spec.isPlainPublish()
        && sharesSlot(batch.bytes(), batch.offset(command, 1), batch.length(command, 1));
  }

  private static boolean sharesSlot(byte[] bytes, int offset, int length) {
    return !Slots.hasHashTag(bytes, offset, length);
  }
}
