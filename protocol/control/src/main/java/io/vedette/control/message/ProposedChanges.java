package io.vedette.control.message;

import java.util.List;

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

  void write(WireWriter out) {
    MessageCodec.writeCapability(out);
    out.writeList(completed, ClusterChange::write);
    out.writeList(begun, ClusterChange::write);
  }

  static ProposedChanges read(WireReader in) {
    MessageCodec.skipCapability(in);
    return new ProposedChanges(in.readList(ClusterChange::read), in.readList(ClusterChange::read));
  }
}
