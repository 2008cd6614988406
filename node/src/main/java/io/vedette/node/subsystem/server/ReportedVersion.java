package io.vedette.node.subsystem.server;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.RedisVersion;
import io.vedette.runtime.config.Directive;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;

/** Applies {@code redis-version} to a copy, and reports it to proxies, which show it to clients. */
final class ReportedVersion {
  private static final String AUTO = "auto";

  static final Directive<String> DIRECTIVE =
      Directive.text("redis-version", AUTO)
          .unless(given ->
              given.equalsIgnoreCase(AUTO) || RedisVersion.parse(given).isPresent()
                  ? null
                  : "argument must be 'auto' or a version such as 7.2.4");

  private final ShardCopyContext copy;

  private ReportedVersion(ShardCopyContext copy) {
    this.copy = copy;
  }

  /**
   * @param automatic the version for {@code auto}
   */
  static void register(ShardCopyContext copy, RedisVersion automatic) {
    ReportedVersion own = new ReportedVersion(copy);
    copy.commands().register("vedette|version", own::report);
    copy.settings()
        .subscribe(DIRECTIVE, text -> own.apply(RedisVersion.parse(text).orElse(automatic)));
  }

  private void report(Execution x) {
    x.requireProxy().subscribeToVersion();
    x.reply().bulk(copy.commands().reportedVersion().text());
  }

  private void apply(RedisVersion version) {
    copy.commands().reportedVersion(version);
    ReplyBuffer frame = new ReplyBuffer();
    frame.pushFrame(2);
    frame.bulk(ProxyCommands.VERSION_PUSH);
    frame.bulk(version.text());
    copy.clients().sendToProxies(ProxySocket::wantsVersion, frame);
  }
}
