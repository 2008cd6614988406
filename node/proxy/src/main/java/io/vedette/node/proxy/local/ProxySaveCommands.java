package io.vedette.node.proxy.local;

import io.vedette.auth.acl.User;
import io.vedette.node.proxy.client.CommandErrors;
import io.vedette.node.proxy.client.LocalCall;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.SnapshotRelay;
import io.vedette.node.proxy.client.shared.RunningSave;
import io.vedette.node.proxy.gather.DatabaseSave;
import io.vedette.node.proxy.gather.DatabaseSave.Acknowledgment;
import io.vedette.node.proxy.gather.Scatter;
import io.vedette.protocol.psync.Replconf;
import java.util.stream.IntStream;

/**
 * Implements SAVE, BGSAVE and LASTSAVE in the proxy, and REPLCONF and SYNC for tools that download
 * a snapshot.
 */
final class ProxySaveCommands {
  private final ProxyCore core;
  private final RunningSave running;
  private final Scatter scatter;

  ProxySaveCommands(ProxyCore core, RunningSave running) {
    this.core = core;
    this.running = running;
    this.scatter = new Scatter(core);
  }

  void run(LocalCall call) {
    switch (call.spec().name()) {
      case "save" -> save(call, Acknowledgment.WHEN_SAVED);
      case "bgsave" -> save(call, Acknowledgment.WHEN_STARTED);
      case "lastsave" -> lastSave(call);
      case "replconf" -> replconf(call);
      case "sync" -> sync(call);
      default -> throw new IllegalArgumentException(call.spec().name());
    }
  }

  private void save(LocalCall call, Acknowledgment acknowledgment) {
    if (call.arguments() > 2 || call.arguments() == 2 && !call.is(1, "SCHEDULE")) {
      call.error("ERR syntax error");
    } else if (!DatabaseSave.tryStart(core, call.session(), running, acknowledgment)) {
      call.error("ERR Background save already in progress");
    }
  }

  private void lastSave(LocalCall call) {
    running
        .heldLastSaveSeconds()
        .ifPresentOrElse(
            call.out()::integer,
            () -> scatter.all(call.session(), call.batch(), call.command(), call.spec(), null));
  }

  private static void replconf(LocalCall call) {
    for (Replconf option :
        Replconf.parse(IntStream.range(1, call.arguments()).mapToObj(call::text).toList())) {
      if (option instanceof Replconf.Refused refused) {
        call.error(refused.error());
        return;
      }
      call.session().snapshotOptions().add(option);
    }
    call.out().ok();
  }

  private void sync(LocalCall call) {
    User user = call.session().info().account().user();
    if (call.session().snapshotOptions().wantsStream()) {
      call.error(CommandErrors.impossible(call.spec(), core.routing().topology()));
    } else if (!user.readsAllData(call.spec(), call.batch(), call.command())) {
      call.error("NOPERM SYNC requires read access to all keys and all databases");
    } else {
      SnapshotRelay.start(call.session());
    }
  }
}
