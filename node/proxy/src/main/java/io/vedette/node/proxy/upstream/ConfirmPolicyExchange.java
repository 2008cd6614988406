package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.script.ProvenFunctions;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.confirm.UserPoliciesType;
import io.vedette.protocol.reads.ReadSettings;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.RedisVersion;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.store.client.OutputLimits;
import io.vedette.store.client.SlowLogRules;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Exchanges write confirmation policies between an upstream connection and its shard. The shard
 * reports which users have their own policy, in the handshake and after each change. The connection
 * sets the policy for all of its commands, and also announces that it retries commands whose keys
 * are locked. The shard reports its {@link ReadSettings}, {@link OutputLimits}, Redis version and
 * proven functions in the same way as the policies, and announces its handovers.
 */
final class ConfirmPolicyExchange {

  private static final byte[] POLICIES_PUSH =
      (">2\r\n$7\r\n" + ProxyCommands.CONFIRM_PUSH + "\r\n").getBytes(StandardCharsets.US_ASCII);

  private static final byte[] READ_SETTINGS_PUSH =
      (">2\r\n$8\r\n" + ProxyCommands.READ_FROM_PUSH + "\r\n").getBytes(StandardCharsets.US_ASCII);

  private static final byte[] LIMITS_PUSH =
      ReplyBytes.ascii(">2\r\n$6\r\n" + ProxyCommands.LIMITS_PUSH + "\r\n");

  private static final byte[] VERSION_PUSH =
      ReplyBytes.ascii(">2\r\n$7\r\n" + ProxyCommands.VERSION_PUSH + "\r\n");

  private static final byte[] FUNCTIONS_PUSH =
      ReplyBytes.ascii(">2\r\n$9\r\n" + ProxyCommands.FUNCTIONS_PUSH + "\r\n");

  private static final byte[] SLOW_LOG_PUSH =
      ReplyBytes.ascii(">2\r\n$7\r\n" + ProxyCommands.SLOW_LOG_PUSH + "\r\n");

  /** The subcommands of every handshake, in the order of their replies. */
  private static final List<String> QUERIES =
      List.of(
          ProxyCommands.LOCKS,
          ProxyCommands.CONFIRM,
          ProxyCommands.READ_FROM,
          ProxyCommands.LIMITS,
          ProxyCommands.VERSION,
          ProxyCommands.HANDOVER,
          ProxyCommands.FUNCTIONS,
          ProxyCommands.SLOW_LOG);

  private final ShardState shard;
  private final ProvenFunctions functions;

  /** The connection's write confirmation policy; null for the default. */
  private final ConfirmPolicy policy;

  private int answeredCount;

  /** The latest report on this socket; null if there is none. */
  private String functionReport;

  ConfirmPolicyExchange(ShardState shard, ConfirmPolicy policy, ProvenFunctions functions) {
    this.shard = shard;
    this.policy = policy;
    this.functions = functions;
  }

  /** Writes the handshake commands and returns their number. */
  int write(ReplyBuffer out) {
    answeredCount = 0;
    for (String query : QUERIES) {
      out.raw(CommandText.of(ProxyCommands.VEDETTE, query));
    }
    if (policy == null) {
      return QUERIES.size();
    }
    out.raw(CommandText.of("CLIENT", "CONFIRM", policy.word()));
    return QUERIES.size() + 1;
  }

  /** Handles the next handshake reply and returns whether the connection is usable. */
  boolean onReply(byte[] bytes, int from, int to) {
    if (bytes[from] != '$') {
      answeredCount++;
      return bytes[from] != '-';
    }
    switch (QUERIES.get(answeredCount++)) {
      case ProxyCommands.CONFIRM -> shard.users(policies(bytes, from));
      case ProxyCommands.READ_FROM ->
          shard.setReadSettings(ReadSettings.parse(ReplyBytes.textOf(bytes, from)));
      case ProxyCommands.LIMITS ->
          shard.setOutputLimits(OutputLimits.parse(ReplyBytes.textOf(bytes, from)));
      case ProxyCommands.VERSION -> setVersion(bytes, from);
      case ProxyCommands.FUNCTIONS -> setFunctionReport(ReplyBytes.textOf(bytes, from));
      case ProxyCommands.SLOW_LOG -> setSlowLogRules(bytes, from);
      default -> {}
    }
    return true;
  }

  /** Handles a push message with policies or settings; returns false for any other message. */
  boolean onPush(byte[] bytes, int from, int to) {

    if (ReplyBytes.startsWith(READ_SETTINGS_PUSH, bytes, from, to)) {
      shard.setReadSettings(
          ReadSettings.parse(ReplyBytes.textOf(bytes, from + READ_SETTINGS_PUSH.length)));
      return true;
    }
    if (ReplyBytes.startsWith(LIMITS_PUSH, bytes, from, to)) {
      shard.setOutputLimits(
          OutputLimits.parse(ReplyBytes.textOf(bytes, from + LIMITS_PUSH.length)));
      return true;
    }
    if (ReplyBytes.startsWith(SLOW_LOG_PUSH, bytes, from, to)) {
      setSlowLogRules(bytes, from + SLOW_LOG_PUSH.length);
      return true;
    }
    if (ReplyBytes.startsWith(VERSION_PUSH, bytes, from, to)) {
      setVersion(bytes, from + VERSION_PUSH.length);
      return true;
    }
    if (ReplyBytes.startsWith(FUNCTIONS_PUSH, bytes, from, to)) {
      setFunctionReport(ReplyBytes.textOf(bytes, from + FUNCTIONS_PUSH.length));
      return true;
    }
    if (!ReplyBytes.startsWith(POLICIES_PUSH, bytes, from, to)) {
      return false;
    }
    shard.users(policies(bytes, from + POLICIES_PUSH.length));
    return true;
  }

  void onDisconnected() {
    setFunctionReport(null);
  }

  private void setFunctionReport(String report) {
    functions.replaceReport(functionReport, report);
    functionReport = report;
  }

  private void setSlowLogRules(byte[] bytes, int from) {
    shard.setSlowLogRules(SlowLogRules.parse(ReplyBytes.textOf(bytes, from)));
  }

  private void setVersion(byte[] bytes, int from) {
    RedisVersion.parse(ReplyBytes.textOf(bytes, from)).ifPresent(shard::setRedisVersion);
  }

  private static Map<String, ConfirmPolicy> policies(byte[] bytes, int from) {
    String text = ReplyBytes.textOf(bytes, from);
    try {
      return UserPoliciesType.CONFIRM.parse(List.of(text.split(" ")), Map.of());
    } catch (InvalidValueException e) {
      throw new IllegalStateException(
          "cannot parse the write confirmation policies that the shard accepted: " + text, e);
    }
  }
}
