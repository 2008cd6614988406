package io.vedette.sentinel.api;

import io.vedette.auth.login.Login;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.RedisVersion;
import java.util.List;

/** PING, AUTH, HELLO, RESET and QUIT. */
final class SentinelConnectionCommands {

  private final ApiContext context;
  private final Login login;

  SentinelConnectionCommands(ApiContext context) {
    this.context = context;
    this.login =
        new Login(
            context.users().authenticator(),
            context.users().access(),
            () -> RedisVersion.LEGACY,
            () -> "sentinel",
            null,
            () -> "");
  }

  List<ApiCommand> all() {
    return List.of(
        ApiCommand.of("ping", SentinelConnectionCommands::ping),
        ApiCommand.of("auth", (s, args, out) -> login.auth(s.asked, s, nowMs())),
        ApiCommand.of("hello", (s, args, out) -> login.hello(s.asked, s, nowMs())),
        ApiCommand.of("reset", this::reset),
        ApiCommand.of("quit", SentinelConnectionCommands::quit));
  }

  private long nowMs() {
    return context.clockMs().getAsLong();
  }

  private static void ping(SentinelSession session, String[] args, ReplyBuffer out) {
    if (args.length > 2) {
      out.error("ERR wrong number of arguments for 'ping' command");
    } else if (session.protocol() == 2 && session.isSubscriber()) {
      out.array(2);
      out.bulk("pong");
      out.bulk(args.length == 2 ? args[1] : "");
    } else if (args.length == 2) {
      out.bulk(args[1]);
    } else {
      out.pong();
    }
  }

  private void reset(SentinelSession session, String[] args, ReplyBuffer out) {
    session.channels.clear();
    session.patterns.clear();
    session.name("");
    session.evictable(true);
    session.protocol(2);
    context.users().authenticator().onConnected(session);
    out.protocol(2);
    out.simple("RESET");
  }

  private static void quit(SentinelSession session, String[] args, ReplyBuffer out) {
    session.closing = true;
    out.ok();
  }
}
