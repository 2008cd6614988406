package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.runtime.state.ProtocolState;
import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * The commands of one transaction that the proxy runs itself, such as INFO or CLIENT SETNAME. They
 * run one after another, and only after the shards have executed the block of the other commands.
 * Their replies are inserted into the block's reply, and the client gets the array in one piece.
 * Does no I/O; confined to the session's event loop.
 */
final class DeferredCommands {
  /** Approximate heap use of a step beyond its request. */
  private static final int STEP_BYTES = 96;

  private static final String MALFORMED =
      "ERR EXEC was executed, but the replies from the shards do not match the queued commands";

  private enum State implements ProtocolState<State> {
    /** Between MULTI and EXEC. */
    QUEUEING,
    /** The shards are executing the transaction's other commands. */
    AWAITING_BLOCK,
    /** The next step may start. */
    READY,
    /** A command is being started, and may reply at once. */
    STARTING,
    /** A command has started and replies later. */
    AWAITING_COMMAND,
    /** EXEC is answered. */
    DONE;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (this) {
        case QUEUEING -> next == AWAITING_BLOCK || next == READY;
        case AWAITING_BLOCK -> next == READY || next == DONE;
        case READY -> next == STARTING || next == DONE;
        case STARTING -> next == AWAITING_COMMAND || next == READY;
        case AWAITING_COMMAND -> next == READY;
        case DONE -> false;
      };
    }
  }

  /**
   * One action of the proxy.
   *
   * @param position how many commands of the block were queued before it
   * @param hasReply false if the block's reply has the element for it
   */
  private record Step(int position, Runnable action, boolean hasReply) {}

  private final ProxyCore core;
  private final ProxySession session;
  private final ArrayDeque<Step> steps = new ArrayDeque<>();
  private final ReplyBuffer reply = new ReplyBuffer();

  private State state = State.QUEUEING;
  private int commands;
  private long bytes;

  /** The entry of EXEC in the client's reply order. */
  private PendingCommand place;

  private byte[] blockReply = {};

  /** Where each element of {@link #blockReply} starts, and where the last one ends. */
  private int[] offsets = {0};

  /** The number of elements of the block's reply that have been copied to {@link #reply}. */
  private int copied;

  private boolean overflowed;

  DeferredCommands(ProxyCore core, ProxySession session) {
    this.core = core;
    this.session = session;
  }

  /** Adds a command that was queued after {@code position} commands of the block. */
  void add(int position, Runnable command, int requestBytes) {
    steps.add(new Step(position, command, true));
    commands++;
    bytes += STEP_BYTES + requestBytes;
  }

  /** Adds the effect of a SELECT in the block; later deferred commands use its database. */
  void addSelect(int position, int database) {
    steps.add(new Step(position, () -> session.select(database), false));
    bytes += STEP_BYTES;
  }

  /** The memory that the queued steps use. */
  long bytes() {
    return bytes;
  }

  /**
   * Begins EXEC. The client's next commands wait for its reply.
   *
   * @param blockCommands number of commands in the block
   * @return the request for the block, to give to an upstream connection or to {@link
   *     CrossShardExecutor#run}
   */
  PendingCommand beginBlock(Kind kind, int blockCommands) {
    begin(State.AWAITING_BLOCK);
    PendingCommand part = core.pool().take(session, kind);
    part.timing().start(core.nowNs());
    part.request().setDb(place.request().db());
    part.replyTo((_, answer, from, to) -> onBlockReply(blockCommands, answer, from, to));
    return part;
  }

  /** Begins EXEC of a transaction that has no block and watches no keys. */
  void beginWithoutBlock() {
    begin(State.READY);
    reply.array(commands);
    runSteps();
  }

  private void begin(State first) {
    transitionTo(first);
    place = session.begin(Kind.READ, 0);
    session.pauseUntilAnswered();
  }

  private void onBlockReply(int blockCommands, byte[] answer, int from, int to) {
    if (answer[from] != '*' || ReplyBytes.isNullArray(answer, from)) {
      transitionTo(State.DONE);
      place.answer(answer, from, to);
      return;
    }
    blockReply = Arrays.copyOfRange(answer, from, to);
    if (!findElements(blockCommands)) {
      transitionTo(State.DONE);
      place.fail(MALFORMED);
      return;
    }
    reply.array(blockCommands + commands);
    continueLater();
  }

  private boolean findElements(int expected) {
    if (ReplyBytes.numberOf(blockReply, 0) != expected) {
      return false;
    }
    offsets = new int[expected + 1];
    offsets[0] = ReplyBytes.afterLine(blockReply, 0);
    ReplyScanner scanner = new ReplyScanner();
    try {
      for (int i = 0; i < expected; i++) {
        offsets[i + 1] = scanner.scan(blockReply, offsets[i], blockReply.length);
        if (offsets[i + 1] < 0) {
          return false;
        }
      }
      return true;
    } catch (ProtocolException e) {
      return false;
    }
  }

  /**
   * Runs the next steps at the end of the loop iteration. They cannot start at once, because a
   * reply may arrive while an upstream connection closes or the topology changes.
   */
  private void continueLater() {
    transitionTo(State.READY);
    session.input.continueLater(this::runSteps);
  }

  private void runSteps() {
    while (!steps.isEmpty()) {
      Step step = steps.remove();
      copyElementsBefore(step.position());
      if (!step.hasReply()) {
        step.action().run();
        continue;
      }
      transitionTo(State.STARTING);
      session.runCaptured(step.action(), (_, answer, from, to) -> onCommandReply(answer, from, to));
      if (state == State.STARTING) {
        transitionTo(State.AWAITING_COMMAND);
        return;
      }
    }
    copyElementsBefore(offsets.length - 1);
    transitionTo(State.DONE);
    if (overflowed) {
      place.fail("ERR EXEC was executed, but its reply exceeds the proxy's output buffer limit");
    } else {
      place.answer(reply.bytes(), 0, reply.size());
    }
  }

  private void onCommandReply(byte[] answer, int from, int to) {
    append(answer, from, to);
    switch (state) {
      case STARTING -> transitionTo(State.READY);
      case AWAITING_COMMAND -> continueLater();
      case QUEUEING, AWAITING_BLOCK, READY, DONE ->
          throw new IllegalStateException("unexpected reply of a deferred command in " + state);
    }
  }

  private void copyElementsBefore(int position) {
    append(blockReply, offsets[copied], offsets[position]);
    copied = position;
  }

  /**
   * Appends to the EXEC reply and limits its size, because short requests such as INFO have long
   * replies.
   */
  private void append(byte[] source, int from, int to) {
    overflowed |= (long) reply.size() + to - from > SessionOutput.MAX_OUTPUT_BYTES;
    if (!overflowed) {
      reply.raw(source, from, to - from);
    }
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
