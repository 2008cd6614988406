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
 * are locked. A shard copy of an earlier release supports none of this.
 */
final class ConfirmPolicyExchange {
  private static final byte[] UNKNOWN = "-ERR unknown ".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NEWS =
      (">2\r\n$7\r\n" + ProxyCommands.CONFIRM_PUSH + "\r\n").getBytes(StandardCharsets.US_ASCII);

  private final ShardState shard;

  /** Null: the upstream connection is for clients without a policy of their own. */
  private final ConfirmPolicy policy;

  private boolean toldOfLocks;
  private boolean toldOfUsers;

  /** Whether the shard cannot do for this upstream connection what it is for. */
  private boolean isPolicyUnsupported;

  ConfirmPolicyExchange(ShardState shard, ConfirmPolicy policy) {
    this.shard = shard;
    this.policy = policy;
  }

  /** Writes what is to be said at first; answers the number of lines. */
  int write(ReplyBuffer out) {
    toldOfLocks = false;
    toldOfUsers = false;
    isPolicyUnsupported = false;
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

  /** Takes the next answer to that; says whether the connection is of use. */
  boolean onReply(byte[] bytes, int from, int to) {
    boolean isUnknown = ReplyBytes.startsWith(UNKNOWN, bytes, from, to);
    if (!toldOfLocks) {
      toldOfLocks = true;
      return bytes[from] != '-' || isUnknown;
    }
    if (!toldOfUsers) {
      toldOfUsers = true;
      if (bytes[from] == '$') {
        shard.users(policies(bytes, from));
      }
      return bytes[from] != '-' || isUnknown;
    }
    // Who asks for less than the database may get more.
    isPolicyUnsupported = isUnknown && policy != ConfirmPolicy.NO;
    return bytes[from] != '-' || isUnknown && !isPolicyUnsupported;
  }

  /** Why commands need not wait for a connection; null if they may. */
  String refusal() {
    return isPolicyUnsupported ? UpstreamErrors.knowsNoPolicies(shard.name()) : null;
  }

  /** Takes a push frame about users; false if it is another one. */
  boolean onPush(byte[] bytes, int from, int to) {
    if (!ReplyBytes.startsWith(NEWS, bytes, from, to)) {
      return false;
    }
    shard.users(policies(bytes, from + NEWS.length));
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
