package io.vedette.sentinel.view;

import io.vedette.control.message.Notices;
import io.vedette.control.message.ProcessProblem;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.monitor.KnownMember;
import java.util.Optional;

/**
 * A process of the database as this sentinel sees it.
 *
 * @param endpoint a node's host and port-base, a proxy's client port, or a sentinel's API address
 * @param alive whether a message arrived from it within the last three seconds
 * @param problem its reported reason for not serving; empty if there is none
 * @param member its membership; empty until it has joined
 * @param zone its {@code availability-zone}; empty if not set
 * @param notices only the release for a sentinel, which reports the rest itself
 */
public record ProcessView(
    Role role,
    String name,
    long pid,
    Endpoint control,
    Endpoint endpoint,
    boolean alive,
    Optional<ProcessProblem> problem,
    Optional<KnownMember> member,
    String zone,
    Notices notices) {
  public String release() {
    return notices.release().version();
  }

  public String membership() {
    return member.map(it -> it.state().text()).orElse("none");
  }
}
