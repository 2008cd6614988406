package io.vedette.sentinel.redis;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.logging.LogLevel;
import io.vedette.runtime.logging.ServerLog;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.sentinel.redis.core.RedisSentinelCore;
import io.vedette.sentinel.redis.core.RedisSentinelEffect;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link RedisSentinelCore}: delivers its inputs and executes its effects. */
final class RedisSentinelActor {
  /** Something for the watch to know or to answer, with the time that it is. */
  record Input(Task task) {}

  @FunctionalInterface
  interface Task {
    void run(RedisSentinelActor actor, long nowMs);
  }

  private static final Logger LOG = LoggerFactory.getLogger("Sentinel");
  private static final Duration TICK = Duration.ofMillis(40);
  private static final int CRASH_STATUS = 99;

  final RedisSentinelCore sentinelCore;
  final NotificationScripts scripts;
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

  static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  Behavior<Input> behavior() {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(
              new Input(
                  (self, nowMs) -> {
                    self.sentinelCore.tick(nowMs);
                    self.scripts.tick(nowMs);
                  }),
              TICK);
          return Behaviors.receive(Input.class)
              .onMessage(
                  Input.class,
                  input -> {
                    input.task.run(this, nowMs());
                    obey();
                    return Behaviors.same();
                  })
              .build();
        });
  }

  /** Answers SENTINEL once all that the answer rests on is done. */
  byte[] answer(List<String> args, int protocol, long nowMs) {
    ReplyBuffer out = new ReplyBuffer();
    out.protocol(protocol);
    if (args.get(1).equalsIgnoreCase("pending-scripts")) {
      scripts.describe(nowMs, out);
    } else {
      sentinelCore.answer(args, nowMs, out);
    }
    if (!obey()) {
      out.clear();
      out.error("ERR Failed to save config file. Check server logs.");
    }
    return out.toByteArray();
  }

  /** Keeps the users as they are now. */
  void saveUsers(List<String> lines) {
    file.change(RedisSentinelSettings.USER, lines);
    save();
  }

  /** False if the state was to be saved, and is not. */
  private boolean obey() {
    List<RedisSentinelEffect> effects = sentinelCore.drainEffects();
    effects.forEach(this::carryOut);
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

  private void carryOut(RedisSentinelEffect effect) {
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
        String text = NotificationScripts.text(message);
        outside.publish(channel, text);
        if (isWarning) {
          LOG.warn("{} {}", channel, text);
        } else {
          LOG.info("{} {}", channel, text);
        }
      }
      case RedisSentinelEffect.LookUp(String host) -> outside.lookUp(host, (actor, nowMs) -> {});
      case RedisSentinelEffect.Log(LogLevel level) -> {
        ServerLog.level(level);
        String name = ServiceDirectives.LOGLEVEL.name();
        file.change(name, List.of(name + " " + level.name().toLowerCase(Locale.ROOT)));
      }
      case RedisSentinelEffect.Crash(String point) -> {
        LOG.warn("Exiting as requested by SENTINEL SIMULATE-FAILURE {}", point);
        Runtime.getRuntime().halt(CRASH_STATUS);
      }
      case RedisSentinelEffect.Run(String program, List<String> arguments) ->
          scripts.add(program, arguments, nowMs());
      case RedisSentinelEffect.Save _ -> save();
    }
  }
}
