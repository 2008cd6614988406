package io.vedette.node.part.script;

import io.vedette.node.engine.Copy;
import io.vedette.node.engine.Part;
import io.vedette.node.engine.RunningScripts;
import io.vedette.node.engine.ShardClock;
import io.vedette.node.engine.Speculation;
import io.vedette.node.engine.Subsystem;
import io.vedette.protocol.config.Directive;
import io.vedette.protocol.login.AccessGuard;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Execution;
import java.util.List;

/** Scripts and functions, and their way to the commands of the copy. */
public final class ScriptPart implements Part {
  private static final Directive<Long> BUSY_REPLY_THRESHOLD =
      Directive.number("busy-reply-threshold", 5000, 0, Long.MAX_VALUE).alias("lua-time-limit");

  public static final Subsystem SUBSYSTEM =
      new Subsystem(List.of(BUSY_REPLY_THRESHOLD), ScriptPart::new);

  private ScriptPart(Copy copy) {
    Execution execution =
        new Execution(
            copy.keyspace(),
            copy.server(),
            ReplyBuffer.limited(),
            transaction -> {
              throw new IllegalStateException("a script cannot start a transaction");
            });
    execution.events(copy.events());
    Scripts scripts =
        Scripts.register(
            copy.commands(),
            copy.state(),
            copy.the(AccessGuard.class),
            new ScriptTransaction(copy),
            copy.the(Speculation.class),
            execution,
            copy.the(ShardClock.class)::monotonicMs);
    copy.offer(RunningScripts.class, scripts);
    copy.settings().follow(BUSY_REPLY_THRESHOLD, scripts::busyAfterMs);
  }
}
