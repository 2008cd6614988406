package io.vedette.node.subsystem.transaction.message;

import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.transaction.Operation;

/**
 * An operation that a command leaves for the commit.
 *
 * @param key a key of the shard that performs it; null for the shard that executed the command
 * @param decodedBytes the memory that a value in the operation takes once it is decoded, or 0
 */
public record CommitEffect(String key, Operation operation, long decodedBytes) {

  public CommitEffect(String key, Operation operation) {
    this(key, operation, 0);
  }

  void addTo(RespArrayBuilder out) {
    operation.addTo(out.add(key != null).add(key == null ? "" : key));
    out.add(decodedBytes);
  }

  static CommitEffect read(RespArrayBuilder.Reader in) {
    boolean hasKey = in.flag();
    String key = in.text();
    return new CommitEffect(hasKey ? key : null, Operation.read(in), in.number());
  }
}
