package io.vedette.node.proxy.client;

import java.util.Set;
import java.util.TreeSet;

/** Tracks the effects of a client's cross-shard transactions on its next commands. */
public final class CrossShardState {

  /** Collects pipelined cross-shard commands, so that they share one request. */
  public interface Group {

    /** Adds commands and reserves the position of their reply; returns false if they do not fit. */
    boolean tryAdd(CrossShardCommands commands);

    /** Like {@link #tryAdd}, for a command that needs only this shard and no transaction. */
    boolean tryAddPlain(CrossShardCommands command, int shard);

    /** Runs a task that sends a message after the group's commands. */
    void addMessage(Runnable publish);

    void submit();
  }

  /**
   * The group being collected; null if there is none, or if the client has since sent another kind
   * of command.
   */
  private Group openGroup;

  /** The shards that may not have applied a write whose reply the client has. */
  private Set<String> unappliedShards;

  private boolean needsAppliedCommits;

  public boolean hasUnapplied() {
    return unappliedShards != null;
  }

  public boolean hasOpenGroup() {
    return openGroup != null;
  }

  /** Returns the open group, or null. */
  public Group openGroup() {
    return openGroup;
  }

  public void open(Group group) {
    openGroup = group;
  }

  /** Sends the open group, if there is one. */
  void submitGroup() {
    if (openGroup != null) {
      Group group = openGroup;
      openGroup = null;
      group.submit();
    }
  }

  /** Makes later replies wait until every shard has applied the commit, as WAIT needs. */
  public void requireAppliedCommits() {
    needsAppliedCommits = true;
  }

  public boolean needsAppliedCommits() {
    return needsAppliedCommits;
  }

  /** Records that a shard may apply a write only after the client has its reply. */
  public void addUnapplied(String shard) {
    if (unappliedShards == null) {
      unappliedShards = new TreeSet<>();
    }
    unappliedShards.add(shard);
  }

  /** Returns the shards recorded by {@link #addUnapplied}. At least one must be recorded. */
  public Set<String> unapplied() {
    return unappliedShards;
  }

  public void clearUnapplied() {
    unappliedShards = null;
  }
}
