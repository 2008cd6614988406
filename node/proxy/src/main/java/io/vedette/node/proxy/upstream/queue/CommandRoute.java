package io.vedette.node.proxy.upstream.queue;

import io.vedette.node.proxy.script.FunctionProof;
import java.util.List;

/** Where a command must run, and the connection that its {@link CommandQueue} has chosen for it. */
public final class CommandRoute {
  private CommandEffect effect;
  private int shard;
  private Carrier carrier;

  /** The connection that has last had the command; null if none has. */
  private Carrier lastUsed;

  private List<byte[]> missingKeys;
  private List<byte[]> lockedKeys;
  private boolean mayBypass;
  private boolean isOrdered;

  /** The proof behind the effect of an FCALL; otherwise null. */
  private FunctionProof proof;

  /** The number of times that the client had changed its connection up to this command. */
  private long carrierSwitchCount;

  CommandRoute() {}

  void reset(CommandEffect ofKind) {
    effect = ofKind;
    shard = 0;
    carrier = null;
    lastUsed = null;
    missingKeys = null;
    lockedKeys = null;
    mayBypass = false;
    isOrdered = false;
    proof = null;
  }

  /**
   * Replaces the default, a read or write of one shard. Call it before the command is submitted.
   */
  public void setEffect(CommandEffect effect) {
    this.effect = effect;
  }

  /** Makes the effect depend on a function's proof; null for none. */
  public void relyOn(FunctionProof proof) {
    this.proof = proof;
  }

  boolean hasRevokedProof() {
    return proof != null && proof.isRevoked();
  }

  long carrierSwitchCount() {
    return carrierSwitchCount;
  }

  void setCarrierSwitchCount(long count) {
    carrierSwitchCount = count;
  }

  CommandEffect effect() {
    return needsSeveralShards() || hasRevokedProof() ? CommandEffect.ANY : effect;
  }

  public boolean mayUseAnyKey() {
    return effect == CommandEffect.ANY;
  }

  /** Sets whether this is a read of keys that any connection to the master can serve. */
  public void setMayBypass(boolean mayBypass) {
    this.mayBypass = mayBypass;
  }

  public boolean mayBypass() {
    return mayBypass;
  }

  /** Sets whether the command follows the client's earlier reads and writes on all shards. */
  public void setOrdered(boolean isOrdered) {
    this.isOrdered = isOrdered;
  }

  boolean isOrdered() {
    return isOrdered;
  }

  /** Returns the index of the shard that owns the keys now. */
  int shard() {
    return shard;
  }

  /** Applies a result of {@link CommandRouting#shardOf}. */
  void setShard(int owner) {
    if (owner != CommandRouting.NO_KEYS) {
      shard = owner;
    } else if (effect == CommandEffect.WRITE) {
      // A write to a whole shard also concerns the slots that have left it.
      effect = CommandEffect.ANY;
    }
  }

  /** Lets the queue run the command as a cross-shard transaction, in its turn. */
  public void requireTransaction() {
    missingKeys = List.of();
  }

  boolean needsSeveralShards() {
    return shard == CommandRouting.SEVERAL_SHARDS || missingKeys != null;
  }

  /** Whether the chosen connection leads to the wrong shard, or is no longer in use. */
  boolean isOutdated() {
    return needsSeveralShards() || shard != carrier.shard().index() || carrier.isRetired();
  }

  public Carrier carrier() {
    return carrier;
  }

  void choose(Carrier chosen) {
    carrier = chosen;
    shard = chosen.shard().index();
  }

  Carrier lastUsed() {
    return lastUsed;
  }

  void markUsed() {
    lastUsed = carrier;
  }

  /**
   * Returns the undeclared keys on other shards that the scripts need; null if they may need none.
   */
  public List<byte[]> missingKeys() {
    return missingKeys;
  }

  void setMissingKeys(List<byte[]> keys) {
    missingKeys = keys;
  }

  /** Returns the locked keys that caused a refusal: empty for all keys, or null if no lock did. */
  List<byte[]> lockedKeys() {
    return lockedKeys;
  }

  void setLockedKeys(List<byte[]> keys) {
    lockedKeys = keys;
  }
}
