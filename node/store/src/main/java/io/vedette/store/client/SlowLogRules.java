package io.vedette.store.client;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * Decides which commands are slow, and what the slow log keeps of them. Masters send these settings
 * to the proxies.
 *
 * @param thresholdMicros the shortest duration that SLOWLOG or LATENCY records
 */
public record SlowLogRules(long thresholdMicros, int maxArguments, int maxArgumentBytes) {
  public static final SlowLogRules OFF = new SlowLogRules(Long.MAX_VALUE, 0, 0);

  private static final byte[] READINESS_KEY_PREFIX = ascii("vedette:ready{");

  public static SlowLogRules parse(String text) {
    String[] fields = text.split(" ");
    return new SlowLogRules(
        Long.parseLong(fields[0]), Integer.parseInt(fields[1]), Integer.parseInt(fields[2]));
  }

  public String toText() {
    return thresholdMicros + " " + maxArguments + " " + maxArgumentBytes;
  }

  /** Whether a command belongs to replication, to Vedette's protocols or to its readiness test. */
  public static boolean isInternal(CommandSpec spec, CommandBatch batch, int command) {
    return spec.isInternal()
        || spec.name().equals("psync")
        || spec.name().equals("replconf")
        || batch.argumentCount(command) > 1
            && Arrays.equals(
                batch.copy(command, 1, READINESS_KEY_PREFIX.length), READINESS_KEY_PREFIX);
  }

  /** Returns a command's arguments, truncated and redacted as in Redis. */
  public byte[][] excerpt(CommandSpec spec, CommandBatch batch, int command) {
    return excerpt(
        spec, batch, command, batch.argumentCount(command), i -> batch.length(command, i));
  }

  /** Returns the excerpt of a command that the batch holds in part, given its original sizes. */
  public byte[][] excerpt(
      CommandSpec spec,
      CommandBatch batch,
      int command,
      int argumentCount,
      IntUnaryOperator lengths) {
    byte[][] kept = new byte[Math.min(argumentCount, maxArguments)][];
    for (int i = 0; i < kept.length; i++) {
      if (i == maxArguments - 1 && argumentCount > maxArguments) {
        kept[i] = ascii("... (" + (argumentCount - i) + " more arguments)");
      } else if (SecretArguments.isSecret(spec, batch, command, i)) {
        kept[i] = ascii(SecretArguments.REDACTED);
      } else {
        kept[i] = markTruncation(batch.copy(command, i, maxArgumentBytes), lengths.applyAsInt(i));
      }
    }
    return kept;
  }

  private static byte[] markTruncation(byte[] prefix, int length) {
    if (length == prefix.length) {
      return prefix;
    }
    byte[] mark = ascii("... (" + (length - prefix.length) + " more bytes)");
    byte[] shown = Arrays.copyOf(prefix, prefix.length + mark.length);
    System.arraycopy(mark, 0, shown, prefix.length, mark.length);
    return shown;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
