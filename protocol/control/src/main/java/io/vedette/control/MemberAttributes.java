package io.vedette.control;

import io.vedette.control.message.Role;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What a process publishes about itself in the membership. Akka Cluster has no member metadata, so
 * each attribute travels as a cluster role such as {@code zone:eu-1a}.
 *
 * @param roles more than one for a node with a built-in proxy
 * @param zone the value of {@code availability-zone}; empty if not set
 * @param incarnation the number that its heartbeats carry
 */
public record MemberAttributes(String name, List<Role> roles, String zone, long incarnation) {
  private static final String NAME = "name:";
  private static final String ZONE = "zone:";
  private static final String INCARNATION = "incarnation:";

  static MemberAttributes fromClusterRoles(Collection<String> all) {
    return new MemberAttributes(
        find(all, NAME).orElse(""),
        Arrays.stream(Role.values()).filter(role -> all.contains(role.actorName())).toList(),
        find(all, ZONE).orElse(""),
        find(all, INCARNATION).map(Long::valueOf).orElse(0L));
  }

  private static Optional<String> find(Collection<String> all, String prefix) {
    return all.stream()
        .filter(role -> role.startsWith(prefix))
        .map(role -> role.substring(prefix.length()))
        .findFirst();
  }

  List<String> toClusterRoles() {
    List<String> all = new ArrayList<>(roles.stream().map(Role::actorName).toList());
    all.add(NAME + name);
    all.add(ZONE + zone);
    all.add(INCARNATION + incarnation);
    return all;
  }
}
