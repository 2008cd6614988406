package io.vedette.protocol.wire;

/** Gives the cluster simulation access to the package-private constructor of {@link Exchange}. */
public final class ExchangeAccess {
  private ExchangeAccess() {}

  /** Returns an exchange that has no peers. */
  public static Exchange unconnected() {
    return new Exchange(0, Runnable::run, (_, _) -> {});
  }
}
