package io.vedette.tests.simulation.server;

import io.vedette.node.subsystem.recovery.CopyRecovery;
import io.vedette.node.subsystem.recovery.DataLoader;
import io.vedette.node.subsystem.recovery.LoadEvent;
import io.vedette.node.subsystem.recovery.LoadException;
import io.vedette.node.subsystem.recovery.LoadObserver;
import io.vedette.node.subsystem.recovery.LoadRequest;
import io.vedette.node.subsystem.recovery.LoadingState;

/** Runs the real loader on the simulated disk. The copy answers LOADING in the meantime. */
final class SimLoader implements LoadingState.Port, LoadObserver {
  private final SimCopy copy;

  SimLoader(SimCopy copy) {
    this.copy = copy;
  }

  @Override
  public void load(LoadRequest request) {
    SimNode node = copy.node();
    LoadRequest seeded =
        new LoadRequest(
            request.files(),
            node::newKeyspace,
            keyspace -> CopyRecovery.executor(keyspace, copy),
            node::wallMs,
            () -> 0);
    copy.afterDiskAccess(
        node.loadUs(),
        () -> {
          try {
            report(new LoadEvent.Done(new DataLoader(seeded, this).load()));
          } catch (LoadException e) {
            if (node.disk().isFull()) {
              // Repairing a torn AOF needs space. A real node exits, and is started again.
              load(request);
            } else {
              report(new LoadEvent.Failed(e.getMessage(), e.isDamage()));
            }
          }
        });
  }

  @Override
  public void onStart(long bytes) {
    report(new LoadEvent.Begun(bytes));
  }

  @Override
  public void onProgress(long bytes) {
    report(new LoadEvent.Progress(bytes, 0));
  }

  @Override
  public void writerMemory(long bytes) {
    // Only INFO shows this number.
  }

  @Override
  public void warning(String text) {
    report(new LoadEvent.Warned(text));
  }

  private void report(LoadEvent event) {
    copy.parts().loading().on(event);
  }
}
