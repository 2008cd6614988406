package io.vedette.store.type.stream;

import io.vedette.store.command.Execution;

/** Specifies how the deletion of an entry treats the consumer groups that refer to it. */
enum ReferencePolicy {
  /** It stays pending where it is. */
  KEEPREF,
  /** It is pending nowhere any more. */
  DELREF,
  /** It goes only if every group has read and acknowledged it. */
  ACKED;

  private static final ReferencePolicy[] ALL = values();

  /** The policy that an option names, or null if it is none. */
  static ReferencePolicy named(Execution x, int argument) {
    for (ReferencePolicy policy : ALL) {
      if (x.is(argument, policy.name())) {
        return policy;
      }
    }
    return null;
  }
}
