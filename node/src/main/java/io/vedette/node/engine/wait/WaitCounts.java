package io.vedette.node.engine.wait;

import io.vedette.protocol.resp.ReplyBuffer;

/**
 * How many copies have reached an offset.
 *
 * @param local 1 if the master has fsynced the offset of a WAITAOF, otherwise 0
 */
public record WaitCounts(int local, int replicas) {
  public static final WaitCounts NONE = new WaitCounts(0, 0);

  /** Writes the reply of the WAIT or WAITAOF that has this condition. */
  public void write(OffsetCondition condition, ReplyBuffer reply) {
    if (condition instanceof OffsetCondition.Fsynced) {
      reply.array(2);
      reply.integer(local);
    }
    reply.integer(replicas);
  }
}
