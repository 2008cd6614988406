package io.vedette.sentinel.api;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.config.ByteStrings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * The commands that are delegated to a {@link RedisSentinelBackend}: SENTINEL, INFO, ROLE, PUBLISH
 * (hello messages) and SHUTDOWN.
 */
final class RedisSentinelCommands {
  private static final List<String> SUBCOMMANDS =
      List.of(
          "get-master-addr-by-name",
          "masters",
          "master",
          "replicas",
          "slaves",
          "sentinels",
          "ckquorum",
          "failover",
          "is-master-down-by-addr",
          "reset",
          "myid",
          "config",
          "monitor",
          "remove",
          "set",
          "flushconfig",
          "info-cache",
          "pending-scripts",
          "simulate-failure",
          "debug");

  private final ApiContext context;
  private final RedisSentinelBackend watch;

  RedisSentinelCommands(ApiContext context, RedisSentinelBackend watch) {
    this.context = context;
    this.watch = watch;
  }

  List<ApiCommand> all() {
    List<ApiCommand> subcommands =
        Stream.concat(
                SUBCOMMANDS.stream().map(name -> ApiCommand.of("sentinel|" + name, this::ask)),
                Stream.of(ApiCommand.of("sentinel|help", RedisSentinelHelp::write)))
            .toList();
    return List.of(
        ApiCommand.container("sentinel", subcommands),
        ApiCommand.of("info", this::info),
        ApiCommand.of("role", this::role),
        ApiCommand.of("publish", this::publish),
        ApiCommand.of("shutdown", this::shutdown));
  }

  private void ask(SentinelSession session, String[] args, ReplyBuffer out) {
    List<String> words = Stream.of(args).map(ByteStrings::encode).toList();
    session.defer();
    watch.executeSubcommand(words, session.protocol(), session.wire::answer);
  }

  private void info(SentinelSession session, String[] args, ReplyBuffer out) {

    InfoReport.Facts facts = InfoReport.Facts.of(context);
    int protocol = session.protocol();
    session.defer();
    watch.queryStats(stats -> {
      ReplyBuffer reply = new ReplyBuffer();
      reply.protocol(protocol);
      reply.verbatim(new InfoReport(facts, stats.section()).render(args));
      session.wire.answer(reply.toByteArray());
    });
  }

  private void role(SentinelSession session, String[] args, ReplyBuffer out) {
    session.defer();
    watch.queryMasterNames(names -> {
      ReplyBuffer reply = new ReplyBuffer();
      reply.array(2);
      reply.bulk("sentinel");
      reply.array(names.size());
      names.forEach(name -> reply.bulk(name.getBytes(StandardCharsets.ISO_8859_1)));
      session.wire.answer(reply.toByteArray());
    });
  }

  private void publish(SentinelSession session, String[] args, ReplyBuffer out) {
    if (!args[1].equals(SentinelPubSubCommands.HELLO_CHANNEL)) {
      out.error("ERR Only HELLO messages are accepted by Sentinel instances.");
      return;
    }
    watch.onHello(ByteStrings.encode(args[2]));
    out.integer(1);
  }

  private void shutdown(SentinelSession session, String[] args, ReplyBuffer out) {
    session.closing = true;
    watch.shutdown();
  }
}
