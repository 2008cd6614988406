package io.vedette.node.subsystem.transaction.message;

import io.vedette.protocol.resp.Refusal;

/** Why an attempt of a transaction ends without effect. */
public sealed interface Failure {

  /** The proxy gets this error. */
  record Rejected(Refusal refusal) implements Failure {}

  /** A watched key has changed, so the client gets a null reply. */
  record WatchBroken() implements Failure {}

  /** The attempt must release its locks and start again. */
  record Restart() implements Failure {}

  /** Returns the failure that makes the proxy retry. */
  static Failure retry(String reason) {
    return new Rejected(TransactionErrors.retry(reason));
  }

  default String encode() {
    return switch (this) {
      case Rejected(Refusal refusal) -> refusal.reply();
      case WatchBroken() -> "WATCHBROKEN";
      case Restart() -> "CONFLICT";
    };
  }

  static Failure decode(String text) {
    return switch (text) {
      case "WATCHBROKEN" -> new WatchBroken();
      case "CONFLICT" -> new Restart();
      default -> new Rejected(Refusal.parse(text));
    };
  }
}
