package io.vedette.node.engine.admission;

import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;

/** Implements CLIENT PAUSE and CLIENT UNPAUSE. Confined to the shard's thread. */
public final class ClientPause {
  private final ShardClock clock;
  private final Runnable resumeAll;
  private long untilMs;
  private boolean active;
  private boolean all;

  /**
   * @param resumeAll resumes all postponed clients
   */
  public ClientPause(ShardClock clock, Runnable resumeAll) {
    this.clock = clock;
    this.resumeAll = resumeAll;
  }

  public void register(Commands commands) {
    commands.register("client|pause", this::pause).register("client|unpause", this::unpause);
  }

  private void pause(Execution x) {
    if (x.argumentCount() > 4) {
      throw CommandError.subcommandSyntax(x);
    }
    boolean writesOnly = x.argumentCount() > 3 && x.is(3, "WRITE");
    if (x.argumentCount() > 3 && !writesOnly && !x.is(3, "ALL")) {
      throw new CommandError("ERR CLIENT PAUSE mode must be WRITE or ALL");
    }
    long timeoutMs;
    try {
      timeoutMs = x.integer(2);
    } catch (CommandError e) {
      throw new CommandError("ERR timeout is not an integer or out of range");
    }
    if (timeoutMs < 0) {
      throw new CommandError("ERR timeout is negative");
    }
    long currentMs = clock.monotonicMs();
    long end = timeoutMs > Long.MAX_VALUE - currentMs ? Long.MAX_VALUE : currentMs + timeoutMs;
    // A later CLIENT PAUSE can neither shorten the pause nor weaken it from ALL to WRITE.
    untilMs = active ? Math.max(untilMs, end) : end;
    all = active && all || !writesOnly;
    active = true;
    x.reply().ok();
  }

  private void unpause(Execution x) {
    end();
    x.reply().ok();
  }

  private void end() {
    if (active) {
      active = false;
      resumeAll.run();
    }
  }

  /** Ends the pause if it has expired. */
  public void tick() {
    if (active && clock.monotonicMs() >= untilMs) {
      end();
    }
  }

  public boolean isActive() {
    return active;
  }

  /** Returns whether all client commands are paused. */
  public boolean holdsAll() {
    return active && all;
  }

  /** Returns whether writes and Pub/Sub messages are paused. */
  public boolean holdsWrites() {
    return active;
  }
}
