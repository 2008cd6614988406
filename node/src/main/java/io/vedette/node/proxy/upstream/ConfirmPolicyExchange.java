package io.vedette.node.proxy.upstream;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.confirm.UserPoliciesType;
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
 * are locked.
 */
final class ConfirmPolicyExchange {
  private static final byte[] UNKNOWN = "-ERR unknown ".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] POLICIES_PUSH =
      (">2\r\n$7\r\n" + ProxyCommands.CONFIRM_PUSH + "\r\n").getBytes(StandardCharsets.US_ASCII);

  private final ShardState shard;

  /** Null: the upstream connection is for clients without a policy of their own. */
  private final ConfirmPolicy policy;

  private boolean hasLocksReply;
  private boolean hasUsersReply;

  ConfirmPolicyExchange(ShardState shard, ConfirmPolicy policy) {
    this.shard = shard;
    this.policy = policy;
  }

  /** Writes the handshake commands and returns their number. */
  int write(ReplyBuffer out) {
    hasLocksReply = false;
    hasUsersReply = false;
    out.array(2);
    out.bulk(ProxyCommands.VEDETTE);
    out.bulk(ProxyCommands.LOCKS);
    out.array(2);
    out.bulk(ProxyCommands.VEDETTE);
    out.bulk(ProxyCommands.CONFIRM);
    if (policy == null) {
      return 2;
    }
    out.array(3);
    out.bulk("CLIENT");
    out.bulk("CONFIRM");
    out.bulk(policy.word());
    return 3;
  }

  /** Handles the next handshake reply and returns whether the connection is usable. */
  boolean onReply(byte[] bytes, int from, int to) {
    // A plain Redis server knows neither VEDETTE command, and release 78e37f04 lacks LOCKS.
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
    return isAccepted;
  }

  /** Handles a push message with user policies; returns false for any other message. */
  boolean onPush(byte[] bytes, int from, int to) {
    if (!ReplyBytes.startsWith(POLICIES_PUSH, bytes, from, to)) {
      return false;
    }
    shard.users(policies(bytes, from + POLICIES_PUSH.length));
    return true;
  }

  private static Map<String, ConfirmPolicy> policies(byte[] bytes, int from) {
    int start = ReplyBytes.afterLine(bytes, from);
    int length = (int) ReplyBytes.numberOf(bytes, from);
    String text = new String(bytes, start, length, StandardCharsets.ISO_8859_1);
    try {
      return UserPoliciesType.INSTANCE.parse(List.of(text.split(" ")), Map.of());
    } catch (InvalidValueException e) {
      throw new IllegalStateException(
          "cannot parse the write confirmation policies that the shard accepted: " + text, e);
    }
  }
}
