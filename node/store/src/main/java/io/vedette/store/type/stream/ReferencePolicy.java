package io.vedette.store.type.stream;

import io.vedette.store.command.Execution;

/** Specifies how the deletion of an entry treats the consumer groups that refer to it. */
public enum ReferencePolicy {
  /** Keeps the entry in the groups' pending lists. */
  KEEPREF,
  /** Removes the entry from all pending lists. */
  DELREF,
  /** Deletes the entry only if every group has read and acknowledged it. */
  ACKED;

  private static final ReferencePolicy[] ALL = values();

  /** The policy that an option names, or null if there is none. */
  public static ReferencePolicy named(Execution x, int argument) {
    for (ReferencePolicy policy : ALL) {
      if (x.is(argument, policy.name())) {
        return policy;
      }
    }
    return null;
  }
}
