package io.vedette.cluster.view;

import io.vedette.protocol.status.ClusterDocument;
import io.vedette.protocol.status.ClusterDocument.ProcessEntry;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The cluster membership state of a process.
 *
 * @param release the release that it runs; empty if no sentinel knows it
 * @param state {@code joining}, {@code member}, {@code unreachable}, {@code leaving}, {@code left},
 *     {@code missing}, or {@code none}
 * @param forMs how long it has been in that state
 * @param zone its {@code availability-zone}; empty if not set
 */
public record MemberView(String release, String state, long forMs, String zone) {
  static final MemberView NONE = new MemberView("", "none", 0, "");

  /** Returns whether the process has announced its shutdown. */
  public boolean hasLeft() {
    return state.equals("left") || state.equals("leaving");
  }

  /** Returns the most recent state of a process that any sentinel reports. */
  static MemberView of(String role, String name, List<ClusterDocument> documents) {
    MemberView latest =
        documents.stream()
            .flatMap(it -> states(role, name, it))
            .filter(it -> !it.state.equals(NONE.state))
            .min(Comparator.comparingLong(MemberView::forMs))
            .orElse(NONE);
    // Heartbeats carry the release, and arrive long before a restarted process joins the
    // membership.
    return documents.stream()
        .flatMap(it -> it.processes(role, name))
        .filter(ProcessEntry::isAlive)
        .reduce((_, last) -> last)
        .map(it -> new MemberView(it.release(), latest.state, latest.forMs, it.zone()))
        .orElse(latest);
  }

  /** A restarted process replaces the former member of the same name. */
  private static Stream<MemberView> states(String role, String name, ClusterDocument document) {
    return document.processes(role, name).findAny().isPresent()
        ? document
            .processes(role, name)
            .map(it -> new MemberView(it.release(), it.membership(), it.membershipMs(), it.zone()))
        : document.members().stream()
            .filter(it -> it.name().equals(name) && it.roles().contains(role))
            .map(it -> new MemberView(it.release(), it.membership(), it.membershipMs(), it.zone()));
  }
}
