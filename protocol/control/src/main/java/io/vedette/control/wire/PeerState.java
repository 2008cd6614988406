package io.vedette.control.wire;

/**
 * The state machine of the control connection to one peer. It decides when to connect, when to time
 * out, and how to route each message. Does no I/O; times are milliseconds on one monotonic clock.
 *
 * <pre>
 *   state     event                                     next state
 *   APART     message to send, and backoff has elapsed  DIALLING
 *   DIALLING  connected                                 GREETING
 *   GREETING  greeting received                         OPEN
 *   any       timeout, or connection closed             APART, with increasing backoff
 * </pre>
 *
 * <p>Time during which this process was itself paused does not count toward a timeout. {@link
 * #tick} detects such a pause from how late it is called.
 */
final class PeerState {
  /** How often {@link #tick} is to be called. */
  static final int TICK_MS = 100;

  /** That is enough while the connection is open. */
  static final int SETTLED_TICK_MS = 2 * TICK_MS;

  /** The kernel repeats an unanswered SYN after a second; a new attempt is as good, and sooner. */
  static final int DIAL_MS = 1_000;

  static final int GREETING_MS = 1_500;

  /** While messages flow the peer is asked this often whether it has read them. */
  static final int ASK_EVERY_MS = 1_000;

  static final int ANSWER_MS = 1_500;
  static final int MIN_PAUSE_MS = 100;
  static final int MAX_PAUSE_MS = 800;

  /** From when on a peer that does not answer is called silent. */
  static final int SILENT_MS = 3_000;

  static final int FORGOTTEN_MS = 30_000;

  private static final long NEVER = -1;

  /** How far the connection is. */
  enum Step {
    APART,
    DIALLING,
    GREETING,
    OPEN
  }

  /** Which way a message takes. */
  enum Way {
    CONNECTION,
    /** Keep it for a moment: a connection is being made. */
    SOON
  }

  /** What {@link #tick} wants done. */
  enum Action {
    NONE,
    DIAL,
    ASK,
    GIVE_UP
  }

  private Step step = Step.APART;
  private long stepSinceMs;
  private long dialAtMs;
  private int pauseMs = MIN_PAUSE_MS;
  private boolean isNeeded;
  private long lastMessageMs;
  private boolean isUnasked;
  private long askedMs = NEVER;
  private long lastAskMs;
  private long unansweredSinceMs = NEVER;
  private long lastTickMs;

  PeerState(long nowMs) {
    lastTickMs = nowMs;
    lastMessageMs = nowMs;
    dialAtMs = nowMs;
  }

  Step step() {
    return step;
  }

  /** There is a message for the peer. */
  Way onMessage(long nowMs) {
    isNeeded = true;
    lastMessageMs = nowMs;
    if (step == Step.OPEN) {
      isUnasked = true;
      if (unansweredSinceMs == NEVER) {
        unansweredSinceMs = nowMs;
      }
      return Way.CONNECTION;
    }
    if (unansweredSinceMs == NEVER) {
      unansweredSinceMs = nowMs;
    }
    return Way.SOON;
  }

  /** Time has passed. */
  Action tick(long nowMs) {
    long lateMs = nowMs - lastTickMs - SETTLED_TICK_MS;
    lastTickMs = nowMs;
    if (lateMs > 0) {
      forgive(lateMs);
    }
    return switch (step) {
      case APART -> isNeeded && nowMs >= dialAtMs ? Action.DIAL : Action.NONE;
      case DIALLING -> nowMs - stepSinceMs >= DIAL_MS ? Action.GIVE_UP : Action.NONE;
      case GREETING -> nowMs - stepSinceMs >= GREETING_MS ? Action.GIVE_UP : Action.NONE;
      case OPEN -> tickOpen(nowMs);
    };
  }

  private Action tickOpen(long nowMs) {
    if (askedMs != NEVER) {
      return nowMs - askedMs >= ANSWER_MS ? Action.GIVE_UP : Action.NONE;
    }
    if (isUnasked && nowMs - lastAskMs >= ASK_EVERY_MS) {
      isUnasked = false;
      askedMs = nowMs;
      lastAskMs = nowMs;
      return Action.ASK;
    }
    return Action.NONE;
  }

  private void forgive(long lateMs) {
    stepSinceMs += lateMs;
    if (askedMs != NEVER) {
      askedMs += lateMs;
    }
    if (unansweredSinceMs != NEVER) {
      unansweredSinceMs += lateMs;
    }
  }

  void onDialling(long nowMs) {
    enter(Step.DIALLING, nowMs);
  }

  void onConnected(long nowMs) {
    enter(Step.GREETING, nowMs);
  }

  void onGreeted(long nowMs) {
    enter(Step.OPEN, nowMs);
    pauseMs = MIN_PAUSE_MS;
    askedMs = NEVER;
    lastAskMs = nowMs;
    isUnasked = false;
    unansweredSinceMs = NEVER;
  }

  void onAnswer() {
    askedMs = NEVER;
    unansweredSinceMs = NEVER;
  }

  /**
   * There is no connection any more.
   *
   * @param byPeer the peer closed it, or refused it; false: it was given up here
   */
  void onLost(boolean byPeer, long nowMs) {
    askedMs = NEVER;
    isNeeded = false;
    dialAtMs = byPeer ? nowMs + pauseMs : nowMs;
    pauseMs = byPeer ? Math.min(2 * pauseMs, MAX_PAUSE_MS) : pauseMs;
    enter(Step.APART, nowMs);
  }

  /** The peer has greeted on a connection that it made: it can be reached, and this way. */
  void onPeerGreeting(long nowMs) {
    if (step == Step.APART) {
      dialAtMs = nowMs;
    }
  }

  /** For how long messages have gone unanswered; 0 for a peer that hears, or has nothing to. */
  long silentMs(long nowMs) {
    return unansweredSinceMs == NEVER || isForgotten(nowMs) ? 0 : nowMs - unansweredSinceMs;
  }

  /** Nobody has had anything to say to the peer for long. */
  boolean isForgotten(long nowMs) {
    return nowMs - lastMessageMs >= FORGOTTEN_MS;
  }

  private void enter(Step next, long nowMs) {
    step = next;
    stepSinceMs = nowMs;
  }
}
