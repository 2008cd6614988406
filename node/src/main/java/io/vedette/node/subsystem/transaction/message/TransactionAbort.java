package io.vedette.node.subsystem.transaction.message;

import io.vedette.protocol.resp.Refusal;

/** Ends an attempt of a transaction. */
public final class TransactionAbort extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Failure failure;

  public TransactionAbort(Failure failure) {
    super(failure.encode(), null, false, false);
    this.failure = failure;
  }

  /** Ends the transaction with an error for the proxy. */
  public TransactionAbort(Refusal refusal) {
    this(new Failure.Rejected(refusal));
  }

  public Failure failure() {
    return failure;
  }
}
