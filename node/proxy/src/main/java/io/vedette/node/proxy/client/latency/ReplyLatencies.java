package io.vedette.node.proxy.client.latency;

import io.vedette.http.metrics.FamilyLatencies;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Samples the latency of commands that shards answer, from reading the command to reading its
 * reply. After at least {@value #EVERY} commands, the last command of a batch is timed, and the
 * sample counts for all commands since the previous sample. It uses the event loop's existing
 * timestamps. Confined to the event loop.
 */
public final class ReplyLatencies {
  static final int EVERY = 16;

  /** Only the parts that these commands send to the shards are marked as waiting. */
  private static final Set<String> WAITS = Set.of("wait", "waitaof");

  private final Map<String, CommandSpec> specs = new HashMap<>();
  private final FamilyLatencies times = new FamilyLatencies();
  private int unsampledCommands;

  /**
   * Counts sent commands and starts a sample if one is due. Blocking commands are not timed.
   *
   * @param last the newest unanswered command, or null
   */
  public void onCommandsSent(int commands, PendingCommand last, String command, long nowNs) {
    unsampledCommands += commands;
    if (unsampledCommands >= EVERY
        && last != null
        && !last.slot().isFilled()
        && !last.mayWait()
        && !WAITS.contains(command)) {
      last.slot().startSample(command, unsampledCommands, nowNs);
      unsampledCommands = 0;
    }
  }

  /** Records the latency of a sampled command. */
  public void onReply(PendingCommand pending, long nowNs) {
    CommandSpec spec =
        specs.computeIfAbsent(pending.slot().sampleName(), CommandTable.standard()::find);
    if (spec != null) {
      times.add(spec, nowNs - pending.slot().startedNs(), pending.slot().sampleWeight());
    }
  }

  public void addTo(FamilyLatencies to) {
    to.add(times);
  }
}
