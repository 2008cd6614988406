package io.vedette.sentinel.redis.core;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Implements SENTINEL CONFIG for a sentinel that monitors plain Redis masters. */
final class RedisSentinelConfigCommands {
  private final RedisSentinelCore sentinelCore;
  private final LocalSentinelSettings settings;

  RedisSentinelConfigCommands(RedisSentinelCore sentinelCore) {
    this.sentinelCore = sentinelCore;
    this.settings = sentinelCore.context.settings;
  }

  void answer(List<String> words, ReplyBuffer out) {
    List<String> rest = words.subList(1, words.size());
    switch (words.getFirst().toLowerCase(Locale.ROOT)) {
      case "get" -> RedisSentinelReplies.state(get(rest), out);
      case "set" -> RedisSentinelReplies.result(set(rest), out);
      default ->
          out.error(
              "ERR Only SENTINEL CONFIG GET <param> [<param> <param> ...] / SET <param> <value>"
                  + " [<param> <value> ...] are supported.");
    }
  }

  private Map<String, String> get(List<String> patterns) {
    Map<String, String> found = new LinkedHashMap<>();
    for (String pattern : patterns) {
      for (Map.Entry<String, String> option : settings.all().entrySet()) {
        if (RedisSentinelReplies.matches(pattern.toLowerCase(Locale.ROOT), option.getKey())) {
          found.put(option.getKey(), option.getValue());
        }
      }
    }
    return found;
  }

  /** Applies all of the settings or none. */
  private Refusal set(List<String> words) {
    Map<String, String> wanted = new LinkedHashMap<>();
    for (int i = 0; i < words.size(); i += 2) {
      String optionName = words.get(i);
      String option = optionName.toLowerCase(Locale.ROOT);
      if (!settings.has(option)) {
        return Refusal.of(
            ErrorCode.ERR, "Invalid argument '" + optionName + "' to SENTINEL CONFIG SET");
      }
      if (wanted.containsKey(option)) {
        return Refusal.of(
            ErrorCode.ERR, "Duplicate argument '" + optionName + "' to SENTINEL CONFIG SET");
      }
      if (i + 1 == words.size()) {
        return Refusal.of(ErrorCode.ERR, "Missing argument '" + optionName + "' value");
      }
      try {
        wanted.put(option, LocalSentinelSettings.checked(option, words.get(i + 1)));
      } catch (IllegalArgumentException e) {
        return Refusal.of(
            ErrorCode.ERR,
            "Invalid value '" + words.get(i + 1) + "' to SENTINEL CONFIG SET '" + optionName + "'");
      }
    }
    wanted.forEach(settings::set);
    if (wanted.containsKey(LocalSentinelSettings.ALLOWED_PEERS)) {
      sentinelCore.masterMonitors.values().forEach(MasterMonitor::dropForbiddenPeers);
    }
    if (wanted.containsKey(LocalSentinelSettings.LOGLEVEL)) {
      sentinelCore.context.order(
          new RedisSentinelEffect.Log(
              LocalSentinelSettings.level(wanted.get(LocalSentinelSettings.LOGLEVEL))));
    }
    if (wanted.containsKey(LocalSentinelSettings.USER)
        || wanted.containsKey(LocalSentinelSettings.PASSWORD)) {
      sentinelCore.masterMonitors.values().forEach(MasterMonitor::reconnectPeers);
    }
    sentinelCore.context.save();
    return null;
  }
}
