package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.TransactionHooks;
import io.vedette.node.engine.admission.ClientPause;
import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.admission.EvictionHook;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.execution.BlockedClientHandler;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.engine.execution.KeyPrefetcher;
import io.vedette.node.engine.execution.ReplyRecorder;
import io.vedette.node.engine.reply.PushMessages;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.Keyspace;

/**
 * Executes a client's commands in order, until its input is exhausted or it has to wait. This loop
 * runs whenever no script is paused. Confined to the shard's thread.
 */
final class CommandLoop {
  private final CommandSteps steps;
  private final Keyspace keyspace;
  private final PushMessages pushes;
  private final ShardClock clock;
  private final CommandPreconditions preconditions;
  private final TransactionHooks.Admission locks;
  private final CommandInvoker invoker;
  private final BlockedClientHandler blocking;
  private final ReplyRecorder replyRecorder;
  private final ClientPause pause;
  private final EvictionHook evictor;
  private final ScriptScheduler scripts;
  private final PostponePolicy postponePolicy;
  private final KeyPrefetcher prefetcher = new KeyPrefetcher();

  CommandLoop(
      ShardCopyContext of,
      CommandPipeline pipeline,
      CommandSteps steps,
      ClientPause pause,
      EvictionHook evictor,
      ScriptScheduler scripts) {
    this.steps = steps;
    this.keyspace = of.keyspace();
    this.pushes = of.pushes();
    this.clock = of.clock();
    this.preconditions = pipeline.preconditions();
    this.locks = pipeline.transactions().admission();
    this.invoker = pipeline.invoker();
    this.blocking = pipeline.blocking();
    this.replyRecorder = pipeline.replyRecorder();
    this.pause = pause;
    this.evictor = evictor;
    this.scripts = scripts;
    this.postponePolicy = new PostponePolicy(of.state(), pause, scripts, preconditions, locks);
  }

  void run(ClientInputQueue client) {
    long startedNs = clock.monotonicNs();
    keyspace.advanceTo(clock.wallMs());
    invoker.getAndClearDirty();
    invoker.takeExposedOffset();
    steps.beginInput(client);
    if (executeAll(client, false)) {
      steps.endInput(client, startedNs);
    } else {
      scripts.begin(
          client,
          () -> {
            executeAll(client, true);
            steps.endInput(client, startedNs);
          });
    }
  }

  /**
   * Executes commands until the input is exhausted or the client has to wait.
   *
   * @param mayPause whether a command may pause midway, which scripts require
   * @return false if the next command must be able to pause and has not been executed
   */
  private boolean executeAll(ClientInputQueue client, boolean mayPause) {
    Session session = client.session();
    boolean hasStartedWait = false;
    CommandBatch batch;
    while ((batch = steps.nextBatch(client)) != null) {
      int command = client.nextCommand();
      prefetcher.reached(batch, command, keyspace.database(session.db()));
      CommandSpec spec = steps.resolve(session, batch, command);
      boolean isScript = spec != null && spec.runsScript();
      if (postponePolicy.appliesTo(session, spec, batch, command)) {
        session.postponed(true);
        break;
      }
      // A wait may end while a script is paused, and its end must not overtake its start.
      if (steps.flusher().mustFlushBefore(session, spec) || isScript && hasStartedWait) {
        hasStartedWait = false;
        steps.flusher().flush(client);
      } else if (isScript && !steps.reserveUnknownReply(session)) {
        break;
      } else if (isScript && !mayPause && scripts.isNeeded(session, spec)) {
        replyRecorder.endBatch();
        return false;
      } else {
        hasStartedWait |= spec != null && ProxyDuringScript.startsWait(spec);
        client.advance();
        if (!execute(session, batch, command, spec)) {
          client.rewind();
          break;
        }
      }
    }
    return true;
  }

  /** Returns false if the command must run again when there is memory for its reply. */
  private boolean execute(Session session, CommandBatch batch, int command, CommandSpec spec) {
    if (spec != null) {
      evictBefore(spec, batch, command);
    }
    if (!steps.begin(session, batch, command, spec)) {
      return true;
    }
    Refusal refusal = preconditions.refusal(spec, session, batch, command);
    if (refusal == null && locks.isNeeded()) {
      refusal = locks.refusal(session, spec, batch, command);
    }
    if (refusal != null) {
      steps.refuse(session, batch, command, spec, refusal);
    } else if (!steps.tryQueue(session, batch, command, spec)) {
      prefetcher.touch(spec, batch, command, keyspace.database(session.db()));
      steps.callAndRecord(session, batch, command, spec);
      if (!steps.keepReply(session, spec)) {
        return false;
      }
      if (mayServeBlocked()) {
        replyRecorder.endBatch();
        blocking.serve();
      }
    }
    steps.end(session, spec);
    return true;
  }

  private void evictBefore(CommandSpec spec, CommandBatch batch, int command) {
    if (spec.has(CommandFlag.READONLY)) {
      evictor.evictBeforeRead();
    } else {
      evictor.evictIfNeeded();
      if (spec.has(CommandFlag.DENYOOM) || spec.runsScript()) {
        evictor.evictBeforeWrite();
      }
      evictor.ensureHeapFor(batch.commandBytes(command));
    }
    // The client learns of evicted keys before it gets a reply that depends on their absence.
    pushes.appendOwn(steps.reply());
  }

  private boolean mayServeBlocked() {
    return blocking.hasWork() && !pause.holdsWrites() && !scripts.isAborting();
  }

  /** Serves the blocked clients whose keys have become ready outside a client's command. */
  void serveWoken() {
    if (mayServeBlocked()) {
      keyspace.advanceTo(clock.wallMs());
      blocking.serve();
    }
  }
}
