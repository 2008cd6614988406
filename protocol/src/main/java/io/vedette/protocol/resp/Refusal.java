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
    private static final String PREFIX = "UNKNOWN ";

    /** Starts the reason after which a proxy asks the same or the next master for the outcome. */
    public static final String EXECUTED = "The command was executed, but ";

    /** Starts the reason that a proxy passes on to its client. */
    public static final String EXECUTED_FINAL = "This command was executed, but ";

    /** Follows either start if the write confirmation policy was not met in time. */
    public static final String TIMED_OUT = "confirm-writes ";

    /** Returns whether the master executed the command, and its confirmation timed out. */
    public boolean hasTimedOut() {
      return reason.startsWith(EXECUTED + TIMED_OUT)
          || reason.startsWith(EXECUTED_FINAL + TIMED_OUT);
    }

    @Override
    public String reply() {
      return PREFIX + reason;
    }
  }

  /** Another process sent an error without a known {@link ErrorCode}. It is passed on unchanged. */
  record Relayed(String reply) implements Refusal {}

  static Refusal of(ErrorCode code, String reason) {
    return new NotExecuted(code, reason);
  }

  /** Returns a refusal that is final. */
  static Refusal error(String reason) {
    return of(ErrorCode.ERR, reason);
  }

  /** Returns a refusal whose cause can pass by itself, or is not known yet. */
  static Refusal tryAgain(String reason) {
    return of(ErrorCode.TRYAGAIN, reason);
  }

  /** Parses an error reply of another process, without its leading minus sign. */
  static Refusal parse(String reply) {
    if (reply.startsWith(Unconfirmed.PREFIX)) {
      return new Unconfirmed(reply.substring(Unconfirmed.PREFIX.length()));
    }
    return ErrorCode.startOf(reply)
        .map(code -> of(code, reply.substring(code.prefix().length()).stripLeading()))
        .filter(refusal -> refusal.reply().equals(reply))
        .orElseGet(() -> new Relayed(reply));
  }

  /** Returns the text of the error reply, including its prefix. */
  String reply();

  /** Returns the text of the error reply without its prefix. */
  default String reason() {
    return reply().substring(reply().indexOf(' ') + 1);
  }

  default boolean is(ErrorCode wanted) {
    return this instanceof NotExecuted(ErrorCode code, _) && code == wanted;
  }

  /** Returns who resends the command. One that may have taken effect is never resent. */
  default ErrorCode.Retry retry() {
    return this instanceof NotExecuted(ErrorCode code, _) ? code.retry() : ErrorCode.Retry.NONE;
  }
}
