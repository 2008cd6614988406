package io.vedette.protocol.resp;

/**
 * Why a process does not execute or acknowledge a command. A check returns null if the command may
 * proceed, so that the successful path allocates nothing. Code decides by the type and the {@link
 * ErrorCode}; {@link #reply} is only for the wire, statistics and logs.
 */
public sealed interface Refusal {
  /** The command had no effect. */
  record NotExecuted(ErrorCode code, String reason) implements Refusal {
    @Override
    public String reply() {
      return reason.isEmpty() ? code.prefix() : code.prefix() + ' ' + reason;
    }
  }

  /** The command may have taken effect, so only the application may repeat it. */
  record Unconfirmed(String reason) implements Refusal {
    @Override
    public String reply() {
      return "UNKNOWN " + reason;
    }
  }

  /** Another process sent an error without a known {@link ErrorCode}. It is passed on unchanged. */
  record Relayed(String reply) implements Refusal {}

  static Refusal of(ErrorCode code, String reason) {
    return new NotExecuted(code, reason);
  }

  /** Parses an error reply of another process, without its leading minus sign. */
  static Refusal parse(String reply) {
    return ErrorCode.startOf(reply)
        .map(code -> of(code, reply.substring(code.prefix().length()).stripLeading()))
        .filter(refusal -> refusal.reply().equals(reply))
        .orElseGet(() -> new Relayed(reply));
  }

  /** Returns the text of the error reply, including its prefix. */
  String reply();

  default boolean is(ErrorCode wanted) {
    return this instanceof NotExecuted(ErrorCode code, _) && code == wanted;
  }

  /** Returns who resends the command. One that may have taken effect is never resent. */
  default ErrorCode.Retry retry() {
    return this instanceof NotExecuted(ErrorCode code, _) ? code.retry() : ErrorCode.Retry.NONE;
  }
}
