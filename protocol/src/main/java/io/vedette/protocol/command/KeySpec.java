package io.vedette.protocol.command;

import java.util.List;

/**
 * A key specification: the position of a group of keys, and how the command accesses them.
 *
 * @param flags Redis's access flags, such as RO, RW, OW, RM, access and update
 * @param note a remark for the {@code COMMAND} reply, or null
 */
public record KeySpec(KeyPosition place, List<String> flags, String note) {
  public KeySpec {
    flags = List.copyOf(flags);
  }
}
