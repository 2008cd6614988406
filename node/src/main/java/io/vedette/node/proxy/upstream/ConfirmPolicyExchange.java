package io.vedette.node.proxy.upstream;

import io.vedette.node.engine.OutputLimits;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.confirm.UserPoliciesType;
import io.vedette.protocol.reads.ReadSettings;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.config.InvalidValueException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Exchanges write confirmation policies between an upstream connection and its shard. The shard
 * reports which users have their own policy, in the handshake and after each change. The connection
 * sets the policy for all of its commands, and also announces that it retries commands whose keys
 * are locked. The shard reports its {@link ReadSettings} and {@link OutputLimits} in the same way
 * as the policies, and takes part in the {@link HandoverCheck}.
 */
final class ConfirmPolicyExchange {
  private static final byte[] UNKNOWN = "-ERR unknown ".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] POLICIES_PUSH =
      (">2\r\n$7\r\n" + ProxyCommands.CONFIRM_PUSH + "\r\n").getBytes(StandardCharsets.US_ASCII);

  private static final byte[] READ_SETTINGS_PUSH =
      (">2\r\n$8\r\n" + ProxyCommands.READ_FROM_PUSH + "\r\n").getBytes(StandardCharsets.US_ASCII);

  private static final byte[] LIMITS_PUSH =
      ReplyBytes.ascii(">2\r\n$6\r\n" + ProxyCommands.LIMITS_PUSH + "\r\n");

  private final ShardState shard;

  /** Null: the upstream connection is for clients without a policy of their own. */
  private final ConfirmPolicy policy;

  private boolean hasLocksReply;
  private boolean hasUsersReply;
  private boolean hasReadSettingsReply;
  private boolean hasLimitsReply;
  private boolean hasHandoverReply;
  private HandoverCheck.Report presented;

  ConfirmPolicyExchange(ShardState shard, ConfirmPolicy policy) {
    this.shard = shard;
    this.policy = policy;
  }

  /** Writes the handshake commands and returns their number. */
  int write(ReplyBuffer out) {
    hasLocksReply = false;
    hasUsersReply = false;
    hasReadSettingsReply = false;
    hasLimitsReply = false;
    hasHandoverReply = false;
    out.array(2);
    out.bulk(ProxyCommands.VEDETTE);
    out.bulk(ProxyCommands.LOCKS);
    out.array(2);
    out.bulk(ProxyCommands.VEDETTE);
    out.bulk(ProxyCommands.CONFIRM);
    out.array(2);
    out.bulk(ProxyCommands.VEDETTE);
    out.bulk(ProxyCommands.READ_FROM);
    out.array(2);
    out.bulk(ProxyCommands.VEDETTE);
    out.bulk(ProxyCommands.LIMITS);
    presented = shard.handovers.toVerify();
    out.array(presented == null ? 2 : 3);
    out.bulk(ProxyCommands.VEDETTE);
    out.bulk(ProxyCommands.HANDOVER);
    if (presented != null) {
      out.bulk(presented.position());
    }
    if (policy == null) {
      return 5;
    }
    out.array(3);
    out.bulk("CLIENT");
    out.bulk("CONFIRM");
    out.bulk(policy.word());
    return 6;
  }

  /** Handles the next handshake reply and returns whether the connection is usable. */
  boolean onReply(byte[] bytes, int from, int to) {
    // A plain Redis server knows no VEDETTE command, and release 78e37f04 knows only CONFIRM.
    boolean isAccepted = bytes[from] != '-';
    boolean isAcceptedOrUnknown = isAccepted || ReplyBytes.startsWith(UNKNOWN, bytes, from, to);
    if (!hasLocksReply) {
      hasLocksReply = true;
      return isAcceptedOrUnknown;
    }
    if (!hasUsersReply) {
      hasUsersReply = true;
      if (bytes[from] == '$') {
        shard.users(policies(bytes, from));
      }
      return isAcceptedOrUnknown;
    }
    if (!hasReadSettingsReply) {
      hasReadSettingsReply = true;
      if (isAcceptedOrUnknown) {
        shard.setReadSettings(bytes[from] == '$' ? ReadSettings.parse(text(bytes, from)) : null);
      }
      return isAcceptedOrUnknown;
    }
    if (!hasLimitsReply) {
      hasLimitsReply = true;
      if (bytes[from] == '$') {
        shard.setOutputLimits(OutputLimits.parse(text(bytes, from)));
      }
      return isAcceptedOrUnknown;
    }
    if (!hasHandoverReply) {
      hasHandoverReply = true;
      if (isAcceptedOrUnknown) {
        shard.handovers.onVerdict(presented, bytes[from] == ':' && bytes[from + 1] == '1');
      }
      return isAcceptedOrUnknown;
    }
    return isAccepted;
  }

  /** Handles a push message with policies or settings; returns false for any other message. */
  boolean onPush(byte[] bytes, int from, int to) {
    HandoverCheck.Report report = HandoverCheck.Report.parse(bytes, from, to);
    if (report != null) {
      shard.handovers.onReport(report);
      return true;
    }
    if (ReplyBytes.startsWith(READ_SETTINGS_PUSH, bytes, from, to)) {
      shard.setReadSettings(ReadSettings.parse(text(bytes, from + READ_SETTINGS_PUSH.length)));
      return true;
    }
    if (ReplyBytes.startsWith(LIMITS_PUSH, bytes, from, to)) {
      shard.setOutputLimits(OutputLimits.parse(text(bytes, from + LIMITS_PUSH.length)));
      return true;
    }
    if (!ReplyBytes.startsWith(POLICIES_PUSH, bytes, from, to)) {
      return false;
    }
    shard.users(policies(bytes, from + POLICIES_PUSH.length));
    return true;
  }

  private static String text(byte[] bytes, int from) {
    int start = ReplyBytes.afterLine(bytes, from);
    int length = (int) ReplyBytes.numberOf(bytes, from);
    return new String(bytes, start, length, StandardCharsets.ISO_8859_1);
  }

  private static Map<String, ConfirmPolicy> policies(byte[] bytes, int from) {
    String text = text(bytes, from);
    try {
      return UserPoliciesType.CONFIRM.parse(List.of(text.split(" ")), Map.of());
    } catch (InvalidValueException e) {
      throw new IllegalStateException(
          "cannot parse the write confirmation policies that the shard accepted: " + text, e);
    }
  }
}
