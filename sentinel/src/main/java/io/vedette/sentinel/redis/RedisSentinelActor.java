package io.vedette.sentinel.redis;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.vedette.client.Reply;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.config.ByteStrings;
import io.vedette.runtime.logging.LogLevel;
import io.vedette.runtime.logging.LogThreshold;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.sentinel.api.RedisSentinelBackend.Figures;
import io.vedette.sentinel.redis.core.RedisSentinelCore;
import io.vedette.sentinel.redis.core.RedisSentinelEffect;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link RedisSentinelCore}: delivers its inputs and executes its effects.
 *
 * <p>Supervision: this is the guardian of its actor system. A failure stops the system, so that the
 * sentinel does not vote from a partly updated state.
 */
final class RedisSentinelActor {
  sealed interface Command {}

  private record Tick() implements Command {}

  record LinkConnected(long link, String localHost) implements Command {}

  record LinkClosed(long link) implements Command {}

  record LinkRefused(long link) implements Command {}

  record LinkReplied(long link, Reply reply) implements Command {}

  record HelloReceived(String hello) implements Command {}

  /**
   * The result of a DNS lookup.
   *
   * @param address null if the lookup failed
   * @param waiting the subcommand that needs the address
   */
  record HostResolved(String host, String address, Optional<Subcommand> waiting)
      implements Command {}

  /** Runs a SENTINEL subcommand. The reply is encoded in the given RESP version. */
  record Subcommand(List<String> args, int protocol, ActorRef<byte[]> replyTo) implements Command {}

  /** The users have changed and must be saved. */
  record UsersChanged() implements Command {}

  record GetMasterNames(ActorRef<List<String>> replyTo) implements Command {}

  record GetStats(ActorRef<Figures> replyTo) implements Command {}

  private static final Logger LOG = LoggerFactory.getLogger("Sentinel");
  private static final Duration TICK = Duration.ofMillis(40);
  private static final int CRASH_STATUS = 99;

  private final RedisSentinelCore sentinelCore;
  private final NotificationScripts scripts;
  private final StateFile file;
  private final RedisSentinelAdapter outside;
  private final Map<Long, ServerLinkAdapter> links = new HashMap<>();
  private boolean isSaved = true;

  RedisSentinelActor(
      RedisSentinelCore sentinelCore,
      NotificationScripts scripts,
      StateFile file,
      RedisSentinelAdapter outside) {
    this.sentinelCore = sentinelCore;
    this.scripts = scripts;
    this.file = file;
    this.outside = outside;
  }

  Behavior<Command> behavior() {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(new Tick(), TICK);
      return Behaviors.receiveMessage(message -> {
        onMessage(message, MonotonicClock.nowMs());
        performEffects();
        return Behaviors.same();
      });
    });
  }

  private void onMessage(Command message, long nowMs) {
    switch (message) {
      case Tick _ -> {
        sentinelCore.tick(nowMs);
        scripts.tick(nowMs);
      }
      case LinkConnected(long link, String host) -> sentinelCore.onConnected(link, host, nowMs);
      case LinkClosed(long link) -> sentinelCore.closed(link, nowMs);
      case LinkRefused(long link) -> sentinelCore.refused(link, nowMs);
      case LinkReplied replied -> sentinelCore.onReply(replied.link(), replied.reply(), nowMs);
      case HelloReceived(String hello) -> sentinelCore.onHello(hello, nowMs);
      case HostResolved(String host, String address, Optional<Subcommand> waiting) -> {
        sentinelCore.onResolved(host, address, nowMs);
        waiting.ifPresent(command -> reply(command, nowMs));
      }
      case Subcommand command when sentinelCore.needsLookup(command.args()) ->
          outside.lookUp(command.args().get(RedisSentinelCore.MONITOR_HOST), Optional.of(command));
      case Subcommand command -> reply(command, nowMs);
      case UsersChanged _ -> saveUsers(outside.takeUnsavedUsers());
      case GetMasterNames query -> query.replyTo().tell(List.copyOf(sentinelCore.names()));
      case GetStats query -> query.replyTo().tell(stats(nowMs));
    }
  }

  private Figures stats(long nowMs) {
    return new Figures(
        sentinelCore.infoLines(),
        sentinelCore.tiltMs(nowMs),
        scripts.running(),
        scripts.queued(),
        sentinelCore.crashFlags());
  }

  /** Runs a SENTINEL subcommand, and replies after its effects, such as a save, are complete. */
  private void reply(Subcommand command, long nowMs) {
    List<String> args = command.args();
    ReplyBuffer out = new ReplyBuffer();
    out.protocol(command.protocol());
    if (args.get(1).equalsIgnoreCase("pending-scripts")) {
      scripts.describe(nowMs, out);
    } else {
      sentinelCore.answer(args, nowMs, out);
    }
    if (!performEffects()) {
      out.clear();
      out.error("ERR Failed to save config file. Check server logs.");
    }
    command.replyTo().tell(out.toByteArray());
  }

  private void saveUsers(List<String> lines) {
    file.change(RedisSentinelSettings.USER, lines);
    save();
  }

  /** Executes the pending effects, and returns false if a required save failed. */
  private boolean performEffects() {
    List<RedisSentinelEffect> effects = sentinelCore.drainEffects();
    effects.forEach(this::perform);
    return isSaved || effects.stream().noneMatch(RedisSentinelEffect.Save.class::isInstance);
  }

  private void save() {
    try {
      file.write(sentinelCore.lines());
      if (!isSaved) {
        LOG.warn("The sentinel state was saved to {}; voting resumed", file.path());
      }
      isSaved = true;
    } catch (IOException e) {
      if (isSaved) {
        LOG.error(
            "Cannot save the sentinel state to {}; voting is suspended: {}",
            file.path(),
            e.toString());
      }
      isSaved = false;
    }
    sentinelCore.onSaved(isSaved);
  }

  private void perform(RedisSentinelEffect effect) {
    switch (effect) {
      case RedisSentinelEffect.Connect connect -> {
        ServerLinkAdapter link = outside.link(connect);
        links.put(connect.link(), link);
        link.open();
      }
      case RedisSentinelEffect.Disconnect(long link) -> links.remove(link).close();
      case RedisSentinelEffect.Renew(long link) -> links.get(link).reconnect();
      case RedisSentinelEffect.Send send -> {
        ServerLinkAdapter link = links.get(send.link());
        if (link != null) {
          link.send(send);
        }
      }
      case RedisSentinelEffect.Publish(String channel, String message, boolean isWarning) -> {
        String text = ByteStrings.decode(message);
        outside.publish(channel, text);
        if (isWarning) {
          LOG.warn("{} {}", channel, text);
        } else {
          LOG.info("{} {}", channel, text);
        }
      }
      case RedisSentinelEffect.LookUp(String host) -> outside.lookUp(host, Optional.empty());
      case RedisSentinelEffect.Log(LogLevel level) -> {
        LogThreshold.set(level);
        String name = ServiceDirectives.LOGLEVEL.name();
        file.change(name, List.of(name + " " + level.name().toLowerCase(Locale.ROOT)));
      }
      case RedisSentinelEffect.Crash(String point) -> {
        LOG.warn("Exiting as requested by SENTINEL SIMULATE-FAILURE {}", point);
        Runtime.getRuntime().halt(CRASH_STATUS);
      }
      case RedisSentinelEffect.Run(String program, List<String> arguments) ->
          scripts.add(program, arguments, MonotonicClock.nowMs());
      case RedisSentinelEffect.Save _ -> save();
    }
  }
}
