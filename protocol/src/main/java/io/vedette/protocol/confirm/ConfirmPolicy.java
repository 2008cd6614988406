package io.vedette.protocol.confirm;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The values of {@code confirm-writes}: which replicas and disks must have a write before the
 * client receives the reply.
 */
public enum ConfirmPolicy {
  /** Only the master's memory. */
  NO,
  /** One replica. */
  REPLICA,
  /** A majority of the shard's copies, including the master. */
  MAJORITY,
  /** The master's disk. */
  DISK,
  /** The disks of a majority of the shard's copies, including the master's. */
  MAJORITY_DISK,
  /** A majority of the voters. The sentinels exclude unresponsive copies from the voters. */
  IN_SYNC;

  /** Returns the policy with this name, ignoring case; empty if there is none. */
  public static Optional<ConfirmPolicy> of(String word) {
    return Arrays.stream(values()).filter(each -> each.word().equalsIgnoreCase(word)).findAny();
  }

  /** Returns all policy names, for error messages. */
  public static String words() {
    return Arrays.stream(values()).map(ConfirmPolicy::word).collect(Collectors.joining(", "));
  }

  /** Whether the policy needs the number of shard copies, which is known only in a cluster. */
  public boolean countsCopies() {
    return this == IN_SYNC || countsAllMembers();
  }

  /** Returns whether the copies that are out of sync still count toward the size of a majority. */
  public boolean countsAllMembers() {
    return this == MAJORITY || this == MAJORITY_DISK;
  }

  public boolean wantsDisk() {
    return this == DISK || this == MAJORITY_DISK;
  }

  /** Whether a write that satisfies this policy also satisfies the other. */
  public boolean covers(ConfirmPolicy other) {
    return other == this
        || other == NO
        || this == MAJORITY_DISK
        || this == MAJORITY && (other == REPLICA || other == IN_SYNC);
  }

  /**
   * Returns how many replicas must acknowledge a write.
   *
   * @param copies the number of shard copies, including the master
   */
  public int replicas(int copies) {
    return switch (this) {
      case NO, DISK -> 0;
      case REPLICA -> 1;
      case MAJORITY, MAJORITY_DISK, IN_SYNC -> copies / 2;
    };
  }

  /** Returns the name that configuration files and commands use. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
