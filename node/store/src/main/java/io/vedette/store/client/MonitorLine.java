package io.vedette.store.client;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import java.nio.charset.StandardCharsets;

/** Formats a command for MONITOR. */
public final class MonitorLine {
  private MonitorLine() {}

  /** Whether MONITOR shows the command. Admin commands are hidden. */
  public static boolean isShown(CommandSpec spec) {
    return !spec.has(CommandFlag.ADMIN)
        && !spec.has(CommandFlag.SKIP_MONITOR)
        && !spec.has(CommandFlag.INTERNAL);
  }

  /**
   * Returns the line as a reply, with passwords redacted.
   *
   * @param address the client's address
   */
  public static byte[] of(
      CommandSpec spec, int db, String address, CommandBatch batch, int command, long nowMicros) {
    StringBuilder line = new StringBuilder(128);
    line.append('+').append(nowMicros / 1_000_000).append('.');
    String fraction = Long.toString(nowMicros % 1_000_000);
    line.repeat('0', 6 - fraction.length()).append(fraction);
    line.append(" [").append(db).append(' ').append(address).append(']');
    for (int i = 0; i < batch.argumentCount(command); i++) {
      line.append(" \"");
      if (SecretArguments.isSecret(spec, batch, command, i)) {
        line.append(SecretArguments.REDACTED);
      } else {
        escape(line, batch.copy(command, i, Integer.MAX_VALUE));
      }
      line.append('"');
    }
    return line.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  private static void escape(StringBuilder out, byte[] bytes) {
    for (byte letter : bytes) {
      int b = letter & 0xFF;
      switch (b) {
        case '\\', '"' -> out.append('\\').append((char) b);
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        case 7 -> out.append("\\a");
        case '\b' -> out.append("\\b");
        default -> {
          if (b >= ' ' && b <= '~') {
            out.append((char) b);
          } else {
            out.append("\\x").append(Character.forDigit(b >> 4, 16));
            out.append(Character.forDigit(b & 15, 16));
          }
        }
      }
    }
  }
}
