package io.vedette.node.subsystem.server;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.InfoText;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import java.util.EnumSet;
import java.util.Set;

/**
 * Implements INFO. It writes the sections in Redis's order, and every subsystem can add fields to
 * each.
 */
public final class InfoCommand {
  private final ShardCopyContext copy;

  private InfoCommand(ShardCopyContext copy) {
    this.copy = copy;
  }

  static void register(Commands commands, ShardCopyContext copy) {
    commands.register("info", new InfoCommand(copy)::info);
  }

  /**
   * Reports all INFO sections, and what the copy may currently serve, to a sink that formats them
   * differently. Must be called on the shard's thread.
   */
  public static void reportAll(ShardCopyContext copy, StatsSink out) {
    for (InfoSection section : InfoSection.values()) {
      reportSection(copy, section, out);
    }
    CopyState state = copy.state();
    Refusal refusal = state.diskRefusal() != null ? state.diskRefusal() : state.writeRefusal(null);
    boolean isRefusing = refusal != null || state.lacksMemory();
    out.flag("accepts_reads", !state.isLoading() && state.readRefusal(null) == null)
        .flag("accepts_writes", !state.isLoading() && !isRefusing)
        .flag("has_lease", state.mayAcknowledge())
        .flag("lacks_memory", state.lacksMemory())
        .text("write_refusal", refusal == null ? "" : refusal.reply());
  }

  private static void reportSection(ShardCopyContext copy, InfoSection section, StatsSink out) {
    out.section(section.title());
    copy.subsystems().forEach(part -> part.reportStats(section, out));
  }

  private void info(Execution x) {
    Set<InfoSection> wanted = EnumSet.noneOf(InfoSection.class);
    for (int i = 1; i < x.argumentCount(); i++) {
      want(x.text(i), wanted);
    }
    if (x.argumentCount() == 1) {
      want("default", wanted);
    }
    InfoText out = new InfoText();
    wanted.forEach(section -> reportSection(copy, section, out));
    x.reply().verbatim(out.toString());
  }

  private static void want(String word, Set<InfoSection> wanted) {
    boolean all = word.equalsIgnoreCase("all") || word.equalsIgnoreCase("everything");
    boolean usual = word.equalsIgnoreCase("default");
    for (InfoSection section : InfoSection.values()) {
      if (all || usual && !section.isOnRequest() || word.equalsIgnoreCase(section.argumentName())) {
        wanted.add(section);
      }
    }
  }
}
