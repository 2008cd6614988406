package io.vedette.node.proxy.local;

import io.vedette.control.BackupQueries;
import io.vedette.node.proxy.client.LocalCall;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.config.ProxySettings;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.DatabaseSize;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Implements CONFIG GET and CONFIG SET for the numbers of shards and replicas ({@link
 * DatabaseSize}) and for scheduled backups. The sentinels manage these settings, so the request is
 * forwarded to a sentinel and the client waits for its reply. There is one instance per event loop.
 */
final class ClusterSizeCommands {
  private static final String SILENT =
      "ERR no sentinel is reachable, and the sentinels manage this setting";

  private final ProxyCore core;
  private final ProxySettings settings;
  private final Executor loop;

  /**
   * @param loop the event loop to which this instance is confined
   */
  ClusterSizeCommands(ProxyCore core, ProxySettings settings, Executor loop) {
    this.core = core;
    this.settings = settings;
    this.loop = loop;
  }

  /** Handles CONFIG GET for the named settings. */
  void get(LocalCall call, List<String> names) {
    get(call, DatabaseSize.TELL, "", names::contains);
  }

  void getBackupSettings(LocalCall call, List<String> patterns) {
    get(call, BackupQueries.GET, BackupQueries.encode(patterns), _ -> true);
  }

  private void get(LocalCall call, String subject, String text, Predicate<String> isWanted) {
    int protocol = call.session().protocol();
    ask(
        call.session(),
        subject,
        text,
        (told, out) -> {
          out.protocol(protocol);
          List<String[]> found =
              told.lines()
                  .map(line -> line.split(" ", 2))
                  .filter(pair -> isWanted.test(pair[0]))
                  .toList();
          out.map(found.size());
          for (String[] pair : found) {
            out.bulk(pair[0]);
            out.bulk(pair[1]);
          }
        });
  }

  void set(LocalCall call, String name, String value) {
    change(call, DatabaseSize.CHANGE, name + " " + value);
  }

  void setBackupSettings(LocalCall call, List<String> pairs) {
    changeBackups(call, BackupQueries.SET, BackupQueries.encode(pairs));
  }

  void unsetBackupSetting(LocalCall call, String name) {
    changeBackups(call, BackupQueries.UNSET, name);
  }

  private void changeBackups(LocalCall call, String subject, String text) {
    if (call.session().info().account().user().isUnlimited()) {
      change(call, subject, text);
    } else {
      call.error(BackupQueries.NO_PERMISSION);
    }
  }

  private void change(LocalCall call, String subject, String text) {
    ask(
        call.session(),
        subject,
        text,
        (answer, out) -> {
          if (answer.equals("OK")) {
            out.ok();
          } else {
            out.error(answer);
          }
        });
  }

  private void ask(
      ProxySession session, String subject, String text, BiConsumer<String, ReplyBuffer> writer) {
    PendingCommand place = session.begin(Kind.READ, 0);
    session.pauseUntilAnswered();
    settings
        .querySentinel(subject, text)
        .whenCompleteAsync(
            (answer, failure) -> {
              if (failure != null) {
                place.fail(SILENT);
              } else {
                ReplyBuffer out = new ReplyBuffer();
                writer.accept(answer, out);
                place.answer(out.toByteArray());
              }
            },
            loop);
  }
}
