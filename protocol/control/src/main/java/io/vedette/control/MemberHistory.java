package io.vedette.control;

import io.vedette.control.KnownMember.State;
import io.vedette.protocol.topology.Endpoint;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Records the current and former cluster members that this process has observed, by control
 * address. The caller supplies the time. Thread-safe.
 */
final class MemberHistory {
  /** Of those who are gone, the ones whom it heard of first are forgotten. */
  static final int MAX_GONE = 256;

  private final Map<Endpoint, KnownMember> members = new LinkedHashMap<>();

  /** Records that a process is joining or has become a member. */
  synchronized void onMember(
      Endpoint control, long uid, String name, String release, boolean isJoining, long nowMs) {
    State state = isJoining ? State.JOINING : State.MEMBER;
    KnownMember known = members.get(control);
    if (known == null || known.uid() != uid) {
      members.remove(control);
      members.put(control, new KnownMember(uid, name, release, state, nowMs));
    } else if (known.state() == State.JOINING) {
      members.put(control, known.is(state, nowMs));
    }
  }

  synchronized void onReachable(Endpoint control, long uid, boolean isReachable, long nowMs) {
    change(
        control,
        uid,
        state ->
            switch (state) {
              case JOINING, MEMBER, UNREACHABLE -> isReachable ? State.MEMBER : State.UNREACHABLE;
              case LEAVING, LEFT, MISSING -> state;
            },
        nowMs);
  }

  synchronized void onLeaving(Endpoint control, long uid, long nowMs) {
    change(control, uid, state -> state == State.LEFT ? state : State.LEAVING, nowMs);
  }

  /** It has said so itself, and ends at this moment. */
  synchronized void onHandoff(Endpoint control, long uid, long nowMs) {
    change(control, uid, state -> State.LEFT, nowMs);
  }

  synchronized void onGone(Endpoint control, long uid, long nowMs) {
    change(
        control,
        uid,
        state -> state == State.LEAVING || state == State.LEFT ? State.LEFT : State.MISSING,
        nowMs);
    long gone = members.values().stream().filter(MemberHistory::isGone).count();
    if (gone > MAX_GONE) {
      members.entrySet().stream()
          .filter(one -> isGone(one.getValue()))
          .findFirst()
          .ifPresent(first -> members.remove(first.getKey()));
    }
  }

  private static boolean isGone(KnownMember member) {
    return member.state() == State.LEFT || member.state() == State.MISSING;
  }

  private interface Change {
    State after(State before);
  }

  /** Nothing is changed by what concerns an earlier incarnation. */
  private void change(Endpoint control, long uid, Change change, long nowMs) {
    members.computeIfPresent(
        control,
        (at, known) -> known.uid() == uid ? known.is(change.after(known.state()), nowMs) : known);
  }

  /** Members that have been unreachable since then or longer. */
  synchronized Set<Endpoint> unreachableSince(long ms) {
    return members.entrySet().stream()
        .filter(
            one -> one.getValue().state() == State.UNREACHABLE && one.getValue().sinceMs() <= ms)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  synchronized Map<Endpoint, KnownMember> all() {
    return Map.copyOf(members);
  }
}
