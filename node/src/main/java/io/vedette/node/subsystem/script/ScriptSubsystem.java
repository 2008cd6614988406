package io.vedette.node.subsystem.script;

import io.vedette.auth.login.AccessGuard;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.dispatch.RunningScripts;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.transaction.isolation.KeyIsolation;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.config.Directive;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;
import java.util.List;

/** Connects the {@link ScriptEngine} to a shard copy and applies its directives. */
public final class ScriptSubsystem implements Subsystem {
  private static final Directive<Long> BUSY_REPLY_THRESHOLD =
      Directive.number("busy-reply-threshold", 5000, 0, Long.MAX_VALUE).alias("lua-time-limit");
  private static final long DATABASE_DEFAULT = -1;
  private static final Directive<Long> TIMEOUT =
      Directive.number(
          SentinelGroup.SCRIPT_TIMEOUT, DATABASE_DEFAULT, DATABASE_DEFAULT, Long.MAX_VALUE);

  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(List.of(BUSY_REPLY_THRESHOLD, TIMEOUT));

  private final ScriptEngine scripts;
  private long configuredTimeoutMs;
  private long defaultTimeoutMs;

  public ScriptSubsystem(
      ShardCopyContext copy,
      WriteStream stream,
      AccessGuard access,
      CommandInvoker invoker,
      KeyIsolation isolation,
      ShardClock clock) {
    Execution execution =
        new Execution(
            copy.keyspace(),
            copy.server(),
            ReplyBuffer.limited().reservingCopy(),
            transaction -> {
              throw new IllegalStateException("a script cannot start a transaction");
            });
    execution.events(copy.events());
    this.scripts =
        ScriptEngine.register(
            copy.commands(),
            copy.state(),
            access,
            new ScriptTransaction(
                copy, stream, invoker, isolation.speculation(), isolation.guard()),
            isolation,
            execution,
            clock,
            frame -> copy.clients().sendToProxies(ProxySocket::wantsFunctions, frame));
    copy.settings().subscribe(BUSY_REPLY_THRESHOLD, scripts::busyAfterMs);
    copy.settings()
        .subscribe(
            TIMEOUT,
            timeoutMs -> {
              configuredTimeoutMs = timeoutMs;
              applyTimeout();
            });
  }

  /** Adopts the database's default time limit. */
  public void onTopology(Topology topology) {
    defaultTimeoutMs =
        topology.sentinels().settings().getOrDefault(SentinelGroup.SCRIPT_TIMEOUT, 0);
    applyTimeout();
  }

  private void applyTimeout() {
    scripts.setTimeoutMs(
        configuredTimeoutMs == DATABASE_DEFAULT ? defaultTimeoutMs : configuredTimeoutMs);
  }

  @Override
  public void tick() {
    scripts.compileLibraries();
  }

  public RunningScripts scripts() {
    return scripts;
  }
}
