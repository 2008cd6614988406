package io.vedette.node.subsystem.transaction.message;

/** Ends an attempt of a transaction. */
public final class TransactionAbort extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Failure failure;

  public TransactionAbort(Failure failure) {
    super(failure.encode(), null, false, false);
    this.failure = failure;
  }

  /** Ends the transaction with an error for the proxy. */
  public TransactionAbort(String error) {
    this(new Failure.Rejected(error));
  }

  public Failure failure() {
    return failure;
  }
}
