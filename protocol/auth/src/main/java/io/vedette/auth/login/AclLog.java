package io.vedette.auth.login;

import io.vedette.auth.acl.DenialLog;
import io.vedette.protocol.resp.ReplyBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Implements {@code ACL LOG}. */
final class AclLog {
  private static final int DEFAULT_COUNT = 10;
  private static final double MS_PER_SECOND = 1000.0;

  private AclLog() {}

  static void answer(Request x, DenialLog log, long wallMs) {
    if (x.argumentCount() > 3) {
      throw x.subcommandSyntax();
    }
    if (x.argumentCount() == 3 && x.is(2, "RESET")) {
      log.clear();
      x.reply().ok();
      return;
    }
    long wanted = x.argumentCount() == 3 ? Math.max(0, x.integer(2)) : DEFAULT_COUNT;
    List<DenialLog.Entry> shown = log.latest(wanted);
    x.reply().array(shown.size());
    shown.forEach(entry -> describe(x.reply(), entry, wallMs));
  }

  private static void describe(ReplyBuffer reply, DenialLog.Entry entry, long nowMs) {
    DenialLog.Event event = entry.event();
    reply.map(10);
    reply.bulk("count");
    reply.integer(entry.count());
    text(reply, "reason", event.reason());
    text(reply, "context", event.context().text());
    text(reply, "object", event.object());
    text(reply, "username", event.user());
    reply.bulk("age-seconds");
    reply.doubleText(Double.toString(Math.max(0, nowMs - entry.updatedAtMs()) / MS_PER_SECOND));
    text(reply, "client-info", entry.client());
    reply.bulk("entry-id");
    reply.integer(entry.id());
    reply.bulk("timestamp-created");
    reply.integer(entry.createdAtMs());
    reply.bulk("timestamp-last-updated");
    reply.integer(entry.updatedAtMs());
  }

  private static void text(ReplyBuffer reply, String name, String latin1) {
    reply.bulk(name);
    reply.bulk(latin1.getBytes(StandardCharsets.ISO_8859_1));
  }
}
