package io.vedette.sentinel.redis.core;

import io.vedette.client.Reply;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.topology.Endpoint;
import java.util.function.Consumer;

/**
 * Sends commands to the instances of one monitored master, applying its {@code rename-command}
 * settings.
 */
final class InstanceCommands {
  /** Receives a server's INFO. */
  interface Listener {
    void onInfo(RedisInstance server, String info, long lastRequestMs);
  }

  private final SentinelContext context;
  private final MonitoredMaster master;
  private final Listener listener;

  InstanceCommands(SentinelContext context, MonitoredMaster master, Listener listener) {
    this.context = context;
    this.master = master;
    this.listener = listener;
  }

  void requestInfo(RedisInstance server) {
    requestInfo(server, () -> {});
  }

  /** Requests INFO, and runs {@code done} after the reply is processed. */
  void requestInfo(RedisInstance server, Runnable done) {
    long lastRequestMs = context.nowMs;
    server.infoAskedMs = lastRequestMs;
    context.send(
        server.link,
        reply -> {
          if (reply instanceof Reply.Text(String info)) {
            listener.onInfo(server, info, lastRequestMs);
          }
          done.run();
        },
        name("INFO"));
  }

  /**
   * Changes a server's master, rewrites its configuration and disconnects its clients.
   *
   * @param leader the new master; null to promote this server
   * @param done receives the reply to the transaction
   */
  void sendReplicaOf(RedisInstance server, Endpoint leader, Consumer<Reply> done) {
    send(server, "MULTI");
    if (leader == null) {
      send(server, "SLAVEOF", "NO", "ONE");
    } else {
      send(server, "SLAVEOF", leader.host(), Integer.toString(leader.port()));
    }
    // Fails harmlessly if the server has no configuration file.
    send(server, "CONFIG", "REWRITE");
    send(server, "CLIENT", "KILL", "TYPE", "normal");
    send(server, "CLIENT", "KILL", "TYPE", "pubsub");
    context.send(server.link, done, name("EXEC"));
  }

  /** Disconnects a master's replicas and blocks all its clients, so that no resync can start. */
  void suspendReplication(RedisInstance server, long ms, Consumer<Reply> done) {
    send(server, "CLIENT", "KILL", "TYPE", "slave");
    context.send(server.link, done, name("CLIENT"), "PAUSE", Long.toString(ms));
  }

  void pauseWrites(RedisInstance server, long ms, Consumer<Reply> done) {
    context.send(server.link, done, name("CLIENT"), "PAUSE", Long.toString(ms), "WRITE");
  }

  void resumeWrites(RedisInstance server) {
    send(server, "CLIENT", "UNPAUSE");
  }

  private void send(RedisInstance server, String... words) {
    words[0] = name(words[0]);
    context.send(server.link, reply -> {}, words);
  }

  /** Publishes a hello message about this sentinel and the master on an instance. */
  void hello(Instance instance) {
    if (instance instanceof RedisInstance server && server.isWritePaused) {
      // PUBLISH would wait for the pause to end, and so would all later commands.
      return;
    }
    instance.helloSentMs = context.nowMs;
    Hello hello =
        new Hello(
            new Endpoint(
                context.settings.announcedHost(instance.link.localHost),
                context.settings.announcedPort()),
            context.id,
            context.epoch,
            master.name,
            master.announced(),
            master.configEpoch);
    String publish = instance instanceof PeerSentinel ? "PUBLISH" : name("PUBLISH");
    context.send(instance.link, reply -> {}, publish, Hello.CHANNEL, hello.toString());
  }

  void broadcastHello() {
    master.servers().stream().filter(server -> server.link.isOpen()).forEach(this::hello);
    master.peers.values().stream().filter(peer -> peer.link.isOpen()).forEach(this::hello);
  }

  void ping(Instance instance) {
    InstanceLink link = instance.link;
    link.pingedMs = context.nowMs;
    if (link.unansweredMs < 0) {
      link.unansweredMs = context.nowMs;
    }
    context.send(
        link,
        reply -> answered(instance, reply),
        instance instanceof PeerSentinel ? "PING" : name("PING"));
  }

  /** Compares only the prefix, as Redis Sentinel does, so an error needs no message. */
  private static boolean hasPrefix(Reply reply, ErrorCode code) {
    return reply.text().startsWith(code.prefix());
  }

  private void answered(Instance instance, Reply reply) {
    InstanceLink link = instance.link;
    link.onPingAnswered(context.nowMs);
    link.roundTripMs = context.nowMs - link.pingedMs;
    boolean isLoading = hasPrefix(reply, ErrorCode.LOADING);
    if (reply.text().startsWith("PONG") || isLoading || hasPrefix(reply, ErrorCode.MASTERDOWN)) {
      link.markAuthenticated();
      link.lastOkPingReplyMs = context.nowMs;
      link.unansweredMs = -1;
      if (instance instanceof RedisInstance server && !isLoading) {
        server.rebootedMs = -1;
      }
    } else if (hasPrefix(reply, ErrorCode.NOAUTH)) {
      link.markAuthFailed();
    } else if (hasPrefix(reply, ErrorCode.BUSY)
        && instance.isDown()
        && instance instanceof RedisInstance server) {
      send(server, "SCRIPT", "KILL");
    }
  }

  private String name(String command) {
    return master.settings.commandName(command);
  }
}
