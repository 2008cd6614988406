package io.vedette.node.stats;

import io.vedette.protocol.command.CommandSpec;
import java.util.Locale;

/**
 * The call statistics of one command, as in INFO commandstats.
 *
 * @param nanos total execution time
 * @param rejected calls rejected before execution
 * @param failed calls that returned an error
 */
public record CommandStats(CommandSpec spec, long calls, long nanos, long rejected, long failed) {
  /** Formats the value as INFO shows it. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d",
        calls,
        nanos / 1000,
        calls == 0 ? 0 : (double) nanos / 1000 / calls,
        rejected,
        failed);
  }
}
