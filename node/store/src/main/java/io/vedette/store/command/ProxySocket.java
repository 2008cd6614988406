package io.vedette.store.command;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.ForwardingPush;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.reply.NumberedCommands;
import java.util.Locale;

/**
 * A shard's state for a connection from a proxy, which carries the commands of many clients. After
 * the copy refuses a command that it may not execute now, it refuses all later ones until the next
 * accepted handshake. Pipelined commands are therefore never executed out of order. See {@link
 * ProxyCommands}.
 */
public final class ProxySocket {
  /** Checks the commands of a connection on which a proxy reads from a replica. */
  public interface ReadGate {
    /** Returns the error that refuses the command, or null if it may run. */
    Refusal refusal(CommandSpec spec, CommandBatch batch, int command);
  }

  private static final String HANDSHAKE =
      (ProxyCommands.VEDETTE + "|" + ProxyCommands.PROXY).toLowerCase(Locale.ROOT);

  private static final long NO_WAIT = -1;

  private final String proxyName;
  private boolean broken;
  private boolean former;
  private long waitId = NO_WAIT;
  private long queuedMessageNumber = ForwardingPush.NO_MESSAGE;
  private boolean subscribeToPolicies;
  private boolean retriesLockedKeys;
  private boolean wantsReadSettings;
  private boolean wantsOutputLimits;
  private boolean wantsHandovers;
  private boolean wantsVersion;
  private boolean wantsSlowLogRules;
  private boolean wantsFunctions;
  private long knownRevocationCount;
  private boolean refusesHeldReplies;
  private ReadGate readGate;
  private boolean isExactlyOnce;
  private boolean isGroupCommit;
  private NumberedCommands numberedCommands;

  /** Creates the state after an accepted handshake. */
  public ProxySocket(String proxyName) {
    this.proxyName = proxyName;
  }

  public String proxyName() {
    return proxyName;
  }

  /** Whether a command only annotates the next one. */
  public static boolean isPreface(CommandSpec spec) {
    return spec != null
        && (spec.name().equals("vedette|as") || spec.name().equals("vedette|block"));
  }

  /**
   * Lets the next command block without blocking the connection. Its result will carry this ID,
   * which must not be negative.
   */
  public void markNextBlockable(long id) {
    waitId = id;
  }

  /** Returns and clears the ID set by {@link #markNextBlockable}; negative if there is none. */
  public long takeWaitId() {
    long id = waitId;
    waitId = NO_WAIT;
    return id;
  }

  /** Subscribes the proxy to changes of the users' confirmation policies. */
  public void subscribeToPolicies() {
    subscribeToPolicies = true;
  }

  public boolean wantsPolicyUpdates() {
    return subscribeToPolicies;
  }

  public void subscribeToReadSettings() {
    wantsReadSettings = true;
  }

  public boolean wantsReadSettings() {
    return wantsReadSettings;
  }

  public void subscribeToOutputLimits() {
    wantsOutputLimits = true;
  }

  public boolean wantsOutputLimits() {
    return wantsOutputLimits;
  }

  public void subscribeToSlowLogRules() {
    wantsSlowLogRules = true;
  }

  public boolean wantsSlowLogRules() {
    return wantsSlowLogRules;
  }

  public void subscribeToVersion() {
    wantsVersion = true;
  }

  public boolean wantsVersion() {
    return wantsVersion;
  }

  /** Subscribes the proxy to the proven functions, after this many changes have revoked a proof. */
  public void subscribeToFunctions(long revocationCount) {
    wantsFunctions = true;
    knownRevocationCount = revocationCount;
  }

  public boolean wantsFunctions() {
    return wantsFunctions;
  }

  /** Refuses the commands behind a call that the proxy must order again. */
  public void onProofRevoked() {
    broken = true;
  }

  public long knownRevocationCount() {
    return knownRevocationCount;
  }

  public void subscribeToHandovers() {
    wantsHandovers = true;
  }

  public boolean wantsHandovers() {
    return wantsHandovers;
  }

  public void setReadGate(ReadGate gate) {
    readGate = gate;
  }

  /** Returns null on a connection to a master. */
  public ReadGate readGate() {
    return readGate;
  }

  /** Notes that the proxy understands {@link ProxyCommands#LOCKED}. */
  public void markRetriesLockedKeys() {
    retriesLockedKeys = true;
  }

  public boolean retriesLockedKeys() {
    return retriesLockedKeys;
  }

  /** Notes the {@code exactly-once} setting; returns whether the proxy must be told of it. */
  public boolean updateExactlyOnce(boolean isOn) {
    boolean changes = isExactlyOnce != isOn;
    isExactlyOnce = isOn;
    return changes;
  }

  /** Notes whether writes wait for a group commit; returns whether the proxy must be told. */
  public boolean updateGroupCommit(boolean isOn) {
    boolean changes = subscribeToPolicies && isGroupCommit != isOn;
    isGroupCommit ^= changes;
    return changes;
  }

  /** Returns null unless the proxy has resumed a write sequence on this socket. */
  public NumberedCommands numberedCommands() {
    return numberedCommands;
  }

  public void numberedCommands(NumberedCommands numberedCommands) {
    this.numberedCommands = numberedCommands;
  }

  /** Whether commands are refused until the next handshake. */
  public boolean isBroken() {
    return broken;
  }

  /** Records a refusal. If the proxy resends the command, later commands must not overtake it. */
  public void onRefused(Refusal refusal) {
    broken |= refusal.retry() == ErrorCode.Retry.IN_ORDER;
  }

  /**
   * Refuses the commands that are pipelined behind a busy script, because the proxy may already
   * have rejected them.
   */
  public void onBusy() {
    broken = true;
  }

  /**
   * Called when the master is reappointed. Its slots may have changed, so the proxy must repeat the
   * handshake.
   */
  public void onReappointed() {
    broken = true;
  }

  /** Requires a new handshake, after which the proxy registers its tracked prefixes again. */
  public void onTrackingEnded() {
    broken = true;
  }

  /** Called when the copy stops being master. All later commands are refused. */
  public void onDemoted() {
    broken = true;
    former = true;
  }

  /** Whether the copy was demoted after the handshake, which discards the connection's waits. */
  public boolean wasDemoted() {
    return former;
  }

  /** Whether the command must wait for a handshake. */
  public boolean needsHandshake(CommandSpec spec) {
    return broken && !spec.name().equals(HANDSHAKE);
  }

  /** Returns the error for commands that are refused until the next handshake. */
  public Refusal stale() {
    return Refusal.of(ErrorCode.STALE_PROXY, "An earlier command of this connection was refused.");
  }

  /** Applies {@link ProxyCommands#NO_WAIT}. */
  public void refuseHeldReplies() {
    refusesHeldReplies = true;
  }

  public boolean refusesHeldReplies() {
    return refusesHeldReplies;
  }

  /** Records that the running command has queued a message for another shard. */
  public void onMessageQueued(long number) {
    queuedMessageNumber = number;
  }

  /** Returns and clears the number of {@link #onMessageQueued}. */
  public long takeQueuedMessageNumber() {
    long number = queuedMessageNumber;
    queuedMessageNumber = ForwardingPush.NO_MESSAGE;
    return number;
  }
}
