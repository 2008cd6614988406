package io.vedette.node.subsystem.verify;

import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.protocol.health.Verification;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.json.DocumentField;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import java.util.List;
import java.util.Map;

/**
 * Implements {@code VEDETTE VERIFY}, which {@code vedette verify} sends to a copy.
 *
 * <pre>
 * START    starts a check on a master, unless one is running
 * RESULT   replies with a text while a check runs, and then with its {@link Verification}
 * RESYNC   replaces a replica's data by its master's
 * </pre>
 */
final class VerifyCommands {
  private VerifyCommands() {}

  static void register(Commands commands, ShardCheck checks, Replication replication) {
    commands.register(
        "vedette|verify",
        x -> {
          if (x.is(2, "RESULT")) {
            checks
                .result()
                .ifPresentOrElse(
                    it -> write(it, maySeeKeys(x), x.reply()),
                    () -> x.reply().bulk(checks.describeProgress()));
            return;
          }
          if (x.is(2, "START")) {
            checks.request();
          } else if (!x.is(2, "RESYNC")) {
            throw new CommandError("ERR VEDETTE VERIFY takes START, RESULT or RESYNC");
          } else if (replication.master().filter(MasterView::isUp).isEmpty()
              || replication.isRelay()
              || replication.replicaRole().isCatchingUp()) {
            throw new CommandError("TRYAGAIN this copy is not a replica in sync with its master");
          } else {
            replication.replicaRole().forceFullResync();
          }
          x.reply().ok();
        });
  }

  /** Key names need the same permission as on the dashboard. */
  private static boolean maySeeKeys(Execution x) {
    return x.session().account() == null || x.session().account().user().maySeeKeys();
  }

  private static void write(Verification result, boolean includesKeys, ReplyBuffer out) {
    Map<String, Object> fields = result.fields();
    if (!includesKeys) {
      fields.remove("differingKeys");
    }
    out.map(fields.size());
    fields.forEach((name, value) -> {
      out.bulk(DocumentField.hyphenate(name));
      if (value instanceof List<?> items) {
        out.array(items.size());
        items.forEach(item -> out.bulk(item.toString()));
      } else {
        out.bulk(value.toString());
      }
    });
  }
}
