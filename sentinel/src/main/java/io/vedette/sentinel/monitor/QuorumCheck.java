package io.vedette.sentinel.monitor;

import io.vedette.protocol.resp.ReplyBuffer;
import java.util.StringJoiner;

/**
 * The result of SENTINEL CKQUORUM: whether enough sentinels are usable for a failover.
 *
 * @param isQuorum whether they can declare a master down
 * @param isMajority whether they can elect a leader
 */
public record QuorumCheck(int usable, boolean isQuorum, boolean isMajority) {
  public boolean isOk() {
    return isQuorum && isMajority;
  }

  /** Returns Redis Sentinel's text for the result. */
  public String text() {
    String count = usable + " usable Sentinels. ";
    if (isOk()) {
      return "OK " + count + "Quorum and failover authorization can be reached";
    }
    StringJoiner text = new StringJoiner(". ", "NOQUORUM " + count, "");
    if (!isQuorum) {
      text.add("Not enough available Sentinels to reach the specified quorum for this master");
    }
    if (!isMajority) {
      text.add("Not enough available Sentinels to reach the majority and authorize a failover");
    }
    return text.toString();
  }

  public void writeTo(ReplyBuffer out) {
    if (isOk()) {
      out.simple(text());
    } else {
      out.error(text());
    }
  }
}
