package io.vedette.control.message;

import java.util.List;
import java.util.Optional;

/**
 * What a proposal changes, and why. No decision depends on it.
 *
 * @param completed the changes that take effect with this proposal
 * @param begun the changes that a later proposal completes, perhaps under another leader
 */
public record ProposedChanges(List<ClusterChange> completed, List<ClusterChange> begun) {
  public ProposedChanges {
    completed = List.copyOf(completed);
    begun = List.copyOf(begun);
  }

  static void write(WireWriter out, Optional<ProposedChanges> changes) {
    out.writeBoolean(changes.isPresent());
    if (changes.isPresent()) {
      out.writeList(changes.get().completed, ClusterChange::write);
      out.writeList(changes.get().begun, ClusterChange::write);
    }
  }

  static Optional<ProposedChanges> read(WireReader in) {
    return in.hasMore() && in.readBoolean()
        ? Optional.of(
            new ProposedChanges(in.readList(ClusterChange::read), in.readList(ClusterChange::read)))
        : Optional.empty();
  }
}
