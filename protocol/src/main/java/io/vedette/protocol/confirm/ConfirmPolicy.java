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
  /** Nothing but this process. */
  NO,
  /** One replica. */
  REPLICA,
  /** More than half of the shard's copies, this one counted. */
  MAJORITY,
  /** The disk of this copy. */
  DISK,
  /** The disks of more than half of the shard's copies, that of this one among them. */
  MAJORITY_DISK,
  /** More than half of the voters, from which the sentinels exclude copies that do not answer. */
  IN_SYNC;

  /** The one of this name, in any case of letters; empty if there is none. */
  public static Optional<ConfirmPolicy> of(String word) {
    return Arrays.stream(values()).filter(each -> each.word().equalsIgnoreCase(word)).findAny();
  }

  /** All names, for those who gave another. */
  public static String words() {
    return Arrays.stream(values()).map(ConfirmPolicy::word).collect(Collectors.joining(", "));
  }

  /** Whether it counts the shard's copies, which only a cluster knows. */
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

  /** Whether what has all that this one asks for has all that the other one does. */
  public boolean covers(ConfirmPolicy other) {
    return other == this
        || other == NO
        || this == MAJORITY_DISK
        || this == MAJORITY && (other == REPLICA || other == IN_SYNC);
  }

  /**
   * How many replicas must have it.
   *
   * @param copies of the shard, the master's among them
   */
  public int replicas(int copies) {
    return switch (this) {
      case NO, DISK -> 0;
      case REPLICA -> 1;
      case MAJORITY, MAJORITY_DISK, IN_SYNC -> copies / 2;
    };
  }

  /** As operators write it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
