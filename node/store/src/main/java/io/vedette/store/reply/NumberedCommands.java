package io.vedette.store.reply;

/**
 * Assigns a proxy's numbers to the commands of one socket, which carries one generation of a {@link
 * WriteSequence}. It exists only on the master.
 *
 * <p>It also keeps the replies of commands that changed nothing. Such a command may be executed
 * again until a later write is applied, so its reply is replicated only together with that write.
 */
public final class NumberedCommands {
  /** The value for a command that is not numbered. */
  public static final long NONE = 0;

  /**
   * The push frame that precedes an error which replaces an unconfirmed reply. It lets a proxy
   * distinguish that error from a script's, because a script cannot send a push frame.
   */
  public static final String UNCONFIRMED_PUSH = "unconfirmed";

  /** Separates the mask of {@link #expect} from its hints, one per command. */
  public static final char HINTS = ':';

  /** The hint for a command that needs no record if it changes nothing. */
  public static final char REPEATABLE = 'r';

  /**
   * The memory limit for the replies of commands that changed nothing. Beyond it, only their
   * numbers are kept.
   */
  private static final long MAX_UNLOGGED_BYTES = 8L * 1024 * 1024;

  /** A numbered command whose reply follows later, in a push frame. */
  public record Deferred(NumberedCommands source, long number) {}

  private final long sequenceId;
  private final ReplyQueue unlogged = new ReplyQueue();
  private byte[] mask = {};
  private int maskIndex;
  private int digitCount;
  private long lastNumber;
  private long current;
  private long acknowledged;
  private boolean isFenced;

  public NumberedCommands(long sequenceId) {
    this.sequenceId = sequenceId;
  }

  public long sequenceId() {
    return sequenceId;
  }

  /**
   * Describes the next commands.
   *
   * @param received the last number whose reply the proxy has
   * @param first the number of the first numbered command
   * @param numbered one byte per command: '1' if it takes the next number
   */
  public void expect(long received, long first, byte[] numbered) {
    acknowledged = received;
    lastNumber = first - 1;
    mask = numbered;
    maskIndex = 0;
    digitCount = 0;
    while (digitCount < mask.length && mask[digitCount] != HINTS) {
      digitCount++;
    }
    unlogged.acknowledge(received);
  }

  public long acknowledged() {
    return acknowledged;
  }

  /** Moves on to the next command and returns whether it has a number. */
  public boolean advance() {
    current = maskIndex < digitCount && mask[maskIndex++] == '1' ? ++lastNumber : NONE;
    return current != NONE;
  }

  /** Returns the number of the running command; {@link #NONE} if it has none or was deferred. */
  public long current() {
    return current;
  }

  /** Whether the running numbered command has the hint {@link #REPEATABLE}. */
  public boolean isRepeatable() {
    int hint = digitCount + maskIndex;
    return hint < mask.length && mask[hint] == REPEATABLE;
  }

  /** Defers the reply of the running command. Returns null if the command has no number. */
  public Deferred defer() {
    Deferred deferred = current == NONE ? null : new Deferred(this, current);
    current = NONE;
    return deferred;
  }

  /** Returns the {@link RecordedReply#position} for a deferred reply that is sent now. */
  public long deferredPosition() {
    return lastNumber + 1;
  }

  /** Buffers a reply until it is replicated together with the next write. */
  public void keep(long number, long position, byte[] bytes, int offset, int length) {
    boolean fits = length <= RecordedReply.MAX_BYTES && unlogged.memoryBytes() < MAX_UNLOGGED_BYTES;
    unlogged.add(number, position, bytes, offset, fits ? length : 0);
  }

  ReplyQueue unlogged() {
    return unlogged;
  }

  /** Forbids all further writes of this generation, because the proxy may resend them. */
  public void fence() {
    isFenced = true;
  }

  public boolean isFenced() {
    return isFenced;
  }
}
