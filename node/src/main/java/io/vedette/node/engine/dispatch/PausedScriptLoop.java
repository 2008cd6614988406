package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.admission.CommandPreconditions;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.Session;

/**
 * Serves the other clients while a script is paused. Only commands that need no data run, so this
 * loop evicts nothing, records nothing, and leaves the clock for key expiry unchanged. Confined to
 * the shard's thread.
 */
final class PausedScriptLoop {
  private final CommandSteps steps;
  private final CommandPreconditions preconditions;
  private final ScriptScheduler scripts;
  private final ShardClock clock;

  PausedScriptLoop(
      CommandSteps steps,
      CommandPreconditions preconditions,
      ScriptScheduler scripts,
      ShardClock clock) {
    this.steps = steps;
    this.preconditions = preconditions;
    this.scripts = scripts;
    this.clock = clock;
  }

  void run(ClientInputQueue client) {
    long startedNs = clock.monotonicNs();
    Session session = client.session();
    steps.beginInput(client);
    CommandBatch batch;
    while ((batch = steps.nextBatch(client)) != null) {
      int command = client.nextCommand();
      CommandSpec spec = steps.resolve(session, batch, command);
      if (scripts.holds(session, spec)) {
        session.postponed(true);
        break;
      }
      if (steps.flusher().mustFlushBefore(session, spec)) {
        steps.flusher().flush(client);
      } else {
        client.advance();
        execute(session, batch, command, spec);
      }
    }
    steps.endInput(client, startedNs);
  }

  private void execute(Session session, CommandBatch batch, int command, CommandSpec spec) {
    if (!steps.begin(session, batch, command, spec)) {
      return;
    }
    Refusal refusal = preconditions.refusal(spec, session, batch, command);
    if (refusal == null) {
      refusal = scripts.refusal(spec, batch, command);
    }
    if (refusal != null) {
      steps.refuse(session, batch, command, spec, refusal);
    } else if (!steps.tryQueue(session, batch, command, spec)) {
      steps.call(session, batch, command, spec);
    }
    steps.end(session, spec);
  }
}
