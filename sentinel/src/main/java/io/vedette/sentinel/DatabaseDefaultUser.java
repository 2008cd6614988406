package io.vedette.sentinel;

import io.vedette.auth.acl.User;
import io.vedette.auth.acl.Users;
import io.vedette.control.ConfiguredDefaultUser;
import io.vedette.control.state.LwwStore;
import io.vedette.control.wire.ControlTransport;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SettingOverrides;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the database's user {@code default}, whose password and permissions protect a
 * sentinel, unless it has a {@linkplain SentinelPassword password of its own}. Thread-safe.
 *
 * <p>The first of these sources applies:
 *
 * <ol>
 *   <li>a change at run time, which overrides the configuration in every process;
 *   <li>a proxy, or else a node, whose configuration restricts the user;
 *   <li>the sentinel's {@code auth-pass}.
 * </ol>
 *
 * <p>Otherwise the database is open. A new sentinel cannot know that until it has reached a node or
 * proxy, so it treats the user as disabled until then.
 */
final class DatabaseDefaultUser {
  private static final Logger LOG = LoggerFactory.getLogger("Sentinel");
  private static final User UNKNOWN = parse("off nopass");

  private static final int RETRY_MS = 200;
  private static final String SENTINEL_REPLY = "sentinel";

  private final User ofAuthPass;
  private final LwwStore store;

  /** The reports by control address, oldest first. */
  private final SequencedMap<String, ConfiguredDefaultUser> reports = new LinkedHashMap<>();

  private final List<Consumer<User>> listeners = new ArrayList<>();
  private Optional<User> changed = Optional.empty();
  private boolean isPasswordOverridden;

  /**
   * @param authPass one char per byte; empty if it is not set
   * @param store keeps the reports, so that they apply after a restart while their senders are down
   */
  DatabaseDefaultUser(String authPass, LwwStore store) {
    this.ofAuthPass = Users.withPassword(authPass).defaultUser().user();
    this.store = store;
    for (String line : store.load()) {
      String[] fields = line.split(" ", 2);
      if (fields.length == 2) {
        reports.put(fields[0], ConfiguredDefaultUser.parse(fields[1]));
      }
    }
  }

  /**
   * Follows changes of the user, and asks every node and proxy that connects. Call this before the
   * control port opens.
   */
  void follow(ControlTransport control, List<Endpoint> sentinels, Consumer<Endpoint> onConnection) {
    control.users().subscribe(this::onUsersChanged);
    // Sentinels answer this query too. Otherwise a sentinel that does not know this one would keep
    // asking.
    control
        .queries()
        .answer(
            ConfiguredDefaultUser.SUBJECT, _ -> CompletableFuture.completedFuture(SENTINEL_REPLY));
    control.setConnectionListener(peer -> {
      onConnection.accept(peer);
      if (!sentinels.contains(peer)) {
        ask(control, peer);
      }
    });
  }

  private void ask(ControlTransport control, Endpoint peer) {
    control
        .queries()
        .ask(peer, ConfiguredDefaultUser.SUBJECT, "")
        .whenComplete((reply, failure) -> {
          if (failure == null) {
            if (!reply.equals(SENTINEL_REPLY)) {
              onReport(peer, ConfiguredDefaultUser.parse(reply), control.openPeers());
            }
          } else if (control.openPeers().contains(peer)) {
            // The reply is lost if the peer has not connected to this process yet.
            control.thread().schedule(() -> ask(control, peer), RETRY_MS, TimeUnit.MILLISECONDS);
          }
        });
  }

  /** Calls the listener with the user now and after each update. The listener must not block. */
  synchronized void subscribe(Consumer<User> listener) {
    listeners.add(listener);
    listener.accept(current());
  }

  /**
   * Calls the listener with the passwords that were set at run time, if the sentinel shares the
   * password. The sentinel keeps its own permissions, and never loses its password.
   */
  void subscribeIfShared(SentinelPassword password, Consumer<User> listener) {
    subscribe(_ -> {
      reports.values().forEach(report -> password.compareWith(parse(report.rules())));
      changed.ifPresent(password::compareWith);
      changed
          .filter(user -> password.isShared() && !user.needsNoPassword())
          .map(user ->
              user.passwords().stream().map(hash -> " #" + hash).collect(Collectors.joining()))
          .map(hashes -> parse("on ~* &* +@all" + hashes))
          .ifPresent(listener);
    });
  }

  /** Records the hashes of the database's earlier passwords, as reported by another sentinel. */
  synchronized void onHistory(SentinelPassword password, List<String> hashes) {
    password.addHistory(hashes);
    notifyListeners();
  }

  synchronized void onUsersChanged(Map<String, String> rules) {
    changed = Optional.ofNullable(rules.get(User.DEFAULT)).map(DatabaseDefaultUser::parse);
    notifyListeners();
  }

  /**
   * Records a report. It replaces those of disconnected processes of the same role, so that a
   * removed host does not keep an old password valid.
   */
  synchronized void onReport(Endpoint peer, ConfiguredDefaultUser report, Set<Endpoint> connected) {
    List<String> addresses = connected.stream().map(Endpoint::toString).toList();
    reports
        .entrySet()
        .removeIf(old ->
            old.getValue().isProxy() == report.isProxy() && !addresses.contains(old.getKey()));
    reports.putLast(peer.toString(), report);
    store.save(
        reports.entrySet().stream()
            .map(one -> one.getKey() + " " + one.getValue().encode())
            .toList());
    notifyListeners();
  }

  private void notifyListeners() {
    User user = current();
    listeners.forEach(listener -> listener.accept(user));
    boolean wasOverridden = isPasswordOverridden;
    isPasswordOverridden =
        changed.isPresent()
            && reports.values().stream()
                .map(report -> parse(report.rules()))
                .anyMatch(this::hasOtherPasswords);
    if (isPasswordOverridden && !wasOverridden) {
      LOG.warn(
          "The requirepass in the files of a node or proxy is ignored: {}",
          SettingOverrides.PASSWORD_ADVICE);
    }
  }

  private boolean hasOtherPasswords(User configured) {
    return !configured.passwords().isEmpty()
        && !Set.copyOf(configured.passwords())
            .equals(Set.copyOf(changed.orElseThrow().passwords()));
  }

  /** Whether a node or proxy has started with passwords other than those set at run time. */
  synchronized boolean isPasswordOverridden() {
    return isPasswordOverridden;
  }

  private User current() {
    boolean isKnown = !reports.isEmpty() || isRestricted(ofAuthPass);
    return changed.or(this::newestRestrictedReport).orElse(isKnown ? ofAuthPass : UNKNOWN);
  }

  private Optional<User> newestRestrictedReport() {
    return reports.sequencedValues().reversed().stream()
        .sorted(Comparator.comparing(report -> !report.isProxy()))
        .map(report -> parse(report.rules()))
        .filter(DatabaseDefaultUser::isRestricted)
        .findFirst();
  }

  private static boolean isRestricted(User user) {
    return !user.enabled() || !user.needsNoPassword() || !user.isUnlimited();
  }

  private static User parse(String rules) {
    return Users.with(User.DEFAULT, rules).user();
  }
}
