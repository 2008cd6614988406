package io.vedette.node.subsystem.confirm;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.confirm.UserPoliciesType;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.runtime.config.Directive;
import java.util.List;
import java.util.Map;

/** The directives about confirmed writes. */
public final class ConfirmDirectives {
  public static final Directive<ConfirmPolicy> WRITES =
      Directive.choice("confirm-writes", ConfirmPolicy.NO);

  /**
   * Per-user confirmation policies. They are not ACL rules, because clients and earlier releases
   * reject rules that they do not know.
   */
  static final Directive<Map<String, ConfirmPolicy>> USERS =
      Directive.of("confirm-writes-users", UserPoliciesType.CONFIRM, Map.of());

  /** Whether reads also wait until the data that they return is confirmed. */
  public static final Directive<Boolean> READS = Directive.yesNo("confirm-reads", true);

  /** How long a reply waits for confirmation before the client gets an error. */
  public static final Directive<Long> TIMEOUT =
      Directive.number("confirm-timeout-ms", 1_000, 1, 3_600_000);

  /** The policy to use when the requested one cannot be met within the timeout. */
  static final Directive<FallbackPolicy> FALLBACK =
      Directive.choice("confirm-fallback", FallbackPolicy.NEVER);

  /** Whether proxies recover the outcome of in-flight writes after losing a master connection. */
  static final Directive<ExactlyOnceMode> EXACTLY_ONCE =
      Directive.choice("exactly-once", ExactlyOnceMode.AUTO);

  /** The fewest voters, including the master, with which {@code in-sync} accepts writes. */
  static final Directive<Long> MIN_IN_SYNC =
      Directive.number("min-in-sync-copies", 1, 1, DatabaseSize.MAX_REPLICAS + 1);

  private ConfirmDirectives() {}

  static List<Directive<?>> all() {
    return List.of(WRITES, USERS, READS, TIMEOUT, FALLBACK, EXACTLY_ONCE, MIN_IN_SYNC);
  }
}
