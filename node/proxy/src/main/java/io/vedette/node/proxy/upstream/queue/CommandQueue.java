package io.vedette.node.proxy.upstream.queue;

import io.vedette.node.proxy.upstream.link.KnownMaster;
import io.vedette.node.proxy.upstream.queue.CommandRouting.Delegation;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.store.client.WaitCause;
import java.util.BitSet;
import java.util.List;

/**
 * Owns one client's commands for masters until they are answered, and decides their order, routes
 * and deadlines. A {@link Carrier} reports what happens to a command, and the queue lets it stay
 * there, holds it or fails it.
 *
 * <p>The invariant: a command is on a connection only if each earlier command that it {@linkplain
 * CommandEffect#dependsOn depends on} is answered or ahead of it on that connection. An {@linkplain
 * CommandRoute#setOrdered ordered} command also depends on the reads and writes of other shards.
 * Other reads and writes keep the invariant without a check, because one shard means one
 * connection. In all other cases the command is held, and a {@link DispatchPass} examines it at the
 * end of the loop iteration. Confined to its event loop.
 */
public final class CommandQueue {
  private static final long MIN_RETRY_DELAY_MS = 2;
  private static final long MAX_RETRY_DELAY_MS = 50;
  private static final long NEVER = Long.MAX_VALUE;

  private final QueueContext loop;
  private final CommandList commands = new CommandList();
  private final ClientGates messageGates = new ClientGates();
  private int heldCount;
  private boolean isPassScheduled;
  private int routingVersion;

  /** The connection that has carried every command since the queue was empty; otherwise null. */
  private Carrier onlyCarrier;

  private Carrier lastCarrier;
  private long carrierSwitchCount;

  /** The command whose subrequests are being submitted and take its position; otherwise null. */
  private PendingCommand splitting;

  private long lastTimeoutMs = Long.MIN_VALUE;

  /** The shards for which a command has timed out; null before the first. */
  private BitSet timedOutShards;

  private long retryingSinceMs = NEVER;

  /** When the commands that are being submitted arrived, if they start in sequence. */
  private long inputSinceMs = NEVER;

  public CommandQueue(QueueContext loop) {
    this.loop = loop;
  }

  // ---- order

  /** Whether a read or write on its shard's usual connection cannot overtake any command. */
  public boolean isRegular() {
    followSlots();
    return heldCount == 0 && !commands.hasIrregular();
  }

  public ClientGates messageGates() {
    return messageGates;
  }

  private boolean isBehindGate(PendingCommand command) {
    return messageGates.hasClosedGate() && command.route().effect().mayPublish();
  }

  /** Returns the oldest command, or null. */
  public PendingCommand first() {
    return commands.first();
  }

  public boolean hasHeld() {
    return heldCount > 0;
  }

  /** Whether any command on this connection would follow all earlier ones. */
  public boolean isOnlyOn(Carrier carrier) {
    return commands.isEmpty() || onlyCarrier == carrier;
  }

  /** Whether a later command has been submitted to another connection. */
  boolean mayBeOvertaken(PendingCommand command) {
    return command.route().carrierSwitchCount() != carrierSwitchCount;
  }

  void submit(PendingCommand command) {
    CommandEffect effect = command.route().effect();
    Carrier carrier = command.route().carrier();
    carrierSwitchCount += carrier == lastCarrier ? 0 : 1;
    lastCarrier = carrier;
    command.route().setCarrierSwitchCount(carrierSwitchCount);
    onlyCarrier = isOnlyOn(carrier) ? carrier : null;
    boolean keepsOrder =
        isRegular() && !effect.mayPublish() && !command.route().isOrdered() || onlyCarrier != null;
    commands.insert(command, splitting);
    command.restartTimeout(inputSinceMs);
    if (effect == CommandEffect.ANY || splitting != null) {
      commands.markIrregular(command);
    }
    if (!keepsOrder || splitting != null || command.route().needsSeveralShards()) {
      hold(command, HoldReason.ROUTE);
    } else if (hasWaitedInVain(command)) {
      fail(command, CommandFailure.NO_MASTER);
    } else if (!tryDispatch(command)) {
      fail(command, CommandFailure.BUFFER_FULL);
    }
  }

  /**
   * Puts a command on its connection, unless it would publish ahead of a {@link MessageGate}.
   * Returns false if the failover buffer is full.
   */
  boolean tryDispatch(PendingCommand command) {
    CommandRoute route = command.route();
    Carrier carrier = route.carrier();
    if (isBehindGate(command)) {
      if (route.effect().isOnlyMessage()
          || route.shard() == loop.commandRouting().sharedChannelShard()) {
        hold(command, HoldReason.MESSAGE_GATE);
        command.request().isolate();
        messageGates.afterNextGate(() -> hold(command, HoldReason.EARLIER_COMMAND));
        return true;
      }
      messageGates.pauseForwardingAt(carrier);
    }
    boolean isNew = route.lastUsed() == null;
    if (!carrier.tryEnqueue(command, isNew)) {
      return false;
    }
    // Waiting for the client's own commands does not count, unless they have waited in vain.
    if (isNew
        || command.holdReason() == HoldReason.EARLIER_COMMAND
            && lastTimeoutMs < command.sinceMs()) {
      command.restartTimeout(loop.nowMs());
    }
    if (carrier != route.lastUsed()) {
      UnconfirmedWrites written = command.client().written();
      if (command.isWrite()) {
        written.add(carrier.shard());
      }
      command.attempt().onNewCarrier(written.count());
      route.markUsed();
    }
    endHold(command, CommandState.QUEUED);
    return true;
  }

  void hold(PendingCommand command, HoldReason reason) {
    heldCount += command.isHeld() ? 0 : 1;
    onlyCarrier = null;
    setHoldReason(command, reason);
    if (reason.isEndedByQueue()) {
      schedulePass();
    }
  }

  void setHoldReason(PendingCommand command, HoldReason reason) {
    command.transitionTo(CommandState.HELD, reason);
    command.timing().beginHold(causeOf(reason), loop.nowNs());
  }

  private WaitCause causeOf(HoldReason reason) {
    return switch (reason) {
      case LOCK -> WaitCause.LOCK;
      case MEMORY -> WaitCause.MEMORY;
      case EARLIER_COMMAND -> commands.first().timing().heldFor();
      case ROUTE, SUBSCRIPTIONS, MESSAGE_GATE, CONNECTION_STATE_LOST -> null;
    };
  }

  private void endHold(PendingCommand command, CommandState next) {
    command.timing().endHold(loop.nowNs());
    heldCount -= command.isHeld() ? 1 : 0;
    command.transitionTo(next, null);
  }

  void remove(PendingCommand command) {
    heldCount -= command.isHeld() ? 1 : 0;
    commands.remove(command);
    schedulePass();
  }

  private void schedulePass() {
    if (heldCount > 0 && !isPassScheduled) {
      isPassScheduled = true;
      loop.beforeFlush(this::runPass);
    }
  }

  private void runPass() {
    isPassScheduled = false;
    followSlots();
    new DispatchPass(loop, this).run(commands);
  }

  // ---- routes

  /** Finds the shard of each command again if slots have moved. */
  private void followSlots() {
    int version = loop.commandRouting().version();
    if (routingVersion != version) {
      routingVersion = version;
      commands.forEach(this::resolveShard);
    }
  }

  private void resolveShard(PendingCommand command) {
    // Any shard can coordinate a transaction.
    if (command.request().isStored() && command.kind() != Kind.TRANSACTION) {
      CommandRoute route = command.route();
      route.setShard(loop.commandRouting().shardOf(command.request().commands()));
      if (route.isOutdated() || route.effect() == CommandEffect.ANY) {
        commands.markIrregular(command);
      }
    }
  }

  /** Continues a held command that needs several shards. */
  void delegate(PendingCommand command, Delegation how) {
    endHold(command, CommandState.DELEGATED);
    commands.markIrregular(command);
    if (command.route().missingKeys() != null) {
      // Each further refusal of a script would make the connection resend all commands behind it.
      commands.stream()
          .filter(later -> later.isHeld() && later.isWhole() && !later.usesWatches())
          .filter(CommandQueue::mayNeedCoordinator)
          .map(PendingCommand::route)
          .filter(route -> !route.needsSeveralShards())
          .forEach(route -> route.setMissingKeys(List.of()));
    }
    command.client().onRerouted();
    splitting = how == Delegation.SPLIT ? command : null;
    loop.commandRouting().delegate(command);
    if (how == Delegation.SPLIT) {
      splitting = null;
      remove(command);
    }
  }

  private static boolean mayNeedCoordinator(PendingCommand command) {
    CommandEffect effect = command.route().effect();
    return effect == CommandEffect.ANY && !command.route().hasRevokedProof()
        || effect == CommandEffect.WRITE_AND_MESSAGE && command.request().callsScript();
  }

  /**
   * Takes back the commands that must not be sent from their positions on a connection, which then
   * drops those that are {@linkplain PendingCommand#isHeld held}. Nothing may be in flight on it.
   * This answers no command.
   */
  public void review(Carrier carrier) {
    followSlots();
    EarlierCommands earlier = new EarlierCommands();
    for (PendingCommand command : commands) {
      CommandRoute route = command.route();
      if (route.hasRevokedProof()) {
        commands.markIrregular(command);
      }
      if (route.carrier() == carrier && command.state() == CommandState.QUEUED) {
        boolean isUnsuitable =
            route.isOutdated()
                || carrier.isBypass()
                // A pause of the forwarding ends with its socket.
                || isBehindGate(command)
                || command.usesWatches() && carrier.watch().isBroken();
        if (isUnsuitable || route.lockedKeys() != null || earlier.mustDelay(command)) {
          hold(command, HoldReason.ROUTE);
        }
      }
      earlier.add(command);
    }
  }

  /** Whether the client's commands on a connection are reads that another connection can repeat. */
  public boolean mayBypass(Carrier delayed) {
    return isRegular()
        && commands.stream()
            .filter(command -> command.route().carrier() == delayed)
            .allMatch(read ->
                read.route().mayBypass()
                    && read.attempt().number() == 0
                    && read.state() != CommandState.REFUSED);
  }

  /** Moves a read that its connection has dropped to a bypass. See {@link #mayBypass}. */
  public void divert(PendingCommand read, Carrier bypass) {
    hold(read, HoldReason.ROUTE);
    commands.markIrregular(read);
    read.route().choose(bypass);
    tryDispatch(read);
  }

  // ---- outcomes

  /** Handles a refusal because a transaction has locked these keys; none stands for all. */
  public void onLocked(PendingCommand command, List<byte[]> keys) {
    command.route().setLockedKeys(keys);
  }

  /** Handles a refusal because the command's scripts need undeclared keys on other shards. */
  public void onUndeclaredKeys(PendingCommand command, List<byte[]> keys) {
    if (!command.usesWatches()) {
      command.route().setMissingKeys(keys);
      commands.markIrregular(command);
    }
  }

  /**
   * Decides whether a refused command is held or stays queued, once those behind it are refused
   * too.
   */
  public void onRefusalEnded(PendingCommand command) {
    // A refused EXEC has ended the watches.
    if (command.usesWatches() && command.kind() != Kind.WATCH) {
      hold(command, HoldReason.CONNECTION_STATE_LOST);
    } else {
      command.onRequeued();
    }
  }

  /**
   * Takes back a read that a bypass could not serve. The reads behind it are repeated too, so that
   * none returns older data.
   */
  public void onBypassFailed(PendingCommand read) {
    if (read.route().mayBypass()) {
      commands.stream()
          .map(PendingCommand::route)
          .filter(route -> route.carrier() == read.route().carrier())
          .forEach(route -> route.setMayBypass(false));
    }
    hold(read, HoldReason.ROUTE);
  }

  /** Holds a read whose reply was dropped, until {@link #onMemoryAvailable}. */
  public void onReplyDropped(PendingCommand read) {
    hold(read, HoldReason.MEMORY);
  }

  public void onMemoryAvailable(PendingCommand read) {
    hold(read, HoldReason.EARLIER_COMMAND);
  }

  /** Replaces the request of a blocked command, which is about to be sent again. */
  public void prepareResend(PendingCommand blocked, byte[] request) {
    blocked
        .request()
        .store(blocked.route().carrier().resendBuffer(), null, request, 0, request.length);
    blocked.restartTimeout(loop.nowMs());
    blocked.attempt().markNotExecuted(0);
    resolveShard(blocked);
  }

  /** Takes back a blocked command that the master has ended without serving it. */
  public void onWaitInterrupted(PendingCommand blocked) {
    hold(blocked, HoldReason.ROUTE);
  }

  /**
   * Decides whether a command is in doubt, is held or stays queued after its socket is lost. This
   * answers no command.
   */
  public void onSocketLost(PendingCommand command) {
    if (command.isInDoubt()) {
      return;
    }
    if (command.attempt().number() != 0) {
      command.transitionTo(CommandState.IN_DOUBT, null);
    } else if (command.state() == CommandState.SENT
        && (command.isWrite() || command.attempt().isBusyScript())) {
      command.transitionTo(CommandState.IN_DOUBT, null);
      command.restartTimeout(loop.nowMs());
    } else if (neededLostSocket(command)) {
      hold(command, HoldReason.CONNECTION_STATE_LOST);
    } else {
      command.onRequeued();
    }
  }

  private static boolean neededLostSocket(PendingCommand command) {
    KnownMaster shard = command.route().carrier().shard();
    return switch (command.kind()) {
      case WATCHED_EXEC, WATCHED_READS -> true;
      case WAIT ->
          !command.followsHandover(shard)
              && (command.state() != CommandState.QUEUED
                  || command.client().written().hasUnconfirmed(shard));
      default -> false;
    };
  }

  /**
   * Answers a command that its connection has dropped. A write in doubt never counts as not
   * executed.
   */
  public void fail(PendingCommand command, CommandFailure cause) {
    if (command.route().lastUsed() != null && remainingMs(command) <= 0) {
      lastTimeoutMs = loop.nowMs();
      timedOutShards = timedOutShards == null ? new BitSet() : timedOutShards;
      timedOutShards.set(command.route().carrier().shard().index());
    }
    boolean isUnreachable =
        cause == CommandFailure.NO_MASTER || cause == CommandFailure.SHARD_REMOVED;
    CommandFailure reported =
        isUnreachable && command.isInDoubt() && command.isWrite()
            ? CommandFailure.unknownOutcomeOf(command)
            : cause;
    if (command.isInDoubt() && command.attempt().isBusyScript()) {
      reported = CommandFailure.BUSY_SCRIPT;
    }
    command.fail(reported.error(command.route().carrier().shard().name(), loop.bufferLimit()));
  }

  // ---- deadlines

  /**
   * Called for each batch of the client's input.
   *
   * @param isOrdered whether its commands wait for those on other shards
   */
  public void onInput(boolean isOrdered) {
    inputSinceMs = isOrdered ? loop.nowMs() : NEVER;
  }

  /**
   * Whether a new command has waited behind one that timed out on its shard, which is still
   * unavailable. The timeouts of a pipeline would otherwise add up.
   */
  boolean hasWaitedInVain(PendingCommand command) {
    CommandRoute route = command.route();
    return route.lastUsed() == null
        && lastTimeoutMs > command.sinceMs()
        && timedOutShards.get(route.shard())
        && route.carrier().isParking();
  }

  /** Returns how much longer a command may wait for a master or a lock. */
  long remainingMs(PendingCommand command) {
    return loop.bufferLimit().remainingMs(command.sinceMs(), loop.nowMs());
  }

  /**
   * Schedules another attempt of a requester that exists for one command, after a growing delay.
   *
   * @return false if its attempts have failed for the whole timeout
   */
  public boolean tryRetryLater(Runnable attempt) {
    retryingSinceMs = Math.min(retryingSinceMs, loop.nowMs());
    if (loop.bufferLimit().remainingMs(retryingSinceMs, loop.nowMs()) <= 0) {
      return false;
    }
    loop.after(
        Math.clamp(loop.nowMs() - retryingSinceMs, MIN_RETRY_DELAY_MS, MAX_RETRY_DELAY_MS),
        attempt);
    return true;
  }
}
