package io.vedette.cluster.view;

import io.vedette.client.Reply;
import java.util.List;
import java.util.Map;

/**
 * The voting sentinels, as one sentinel reports them.
 *
 * @param voters empty if no sentinel responds
 * @param problems these affect readiness, unlike the warnings
 */
public record GroupView(
    List<Voter> voters, boolean hasMajority, List<String> problems, List<String> warnings) {
  static final GroupView NONE = new GroupView(List.of(), true, List.of(), List.of());

  /**
   * @param name empty if it is not known
   * @param control its control address
   */
  public record Voter(String name, String control) {}

  /** Reads the field {@code sentinels} of {@code SENTINEL TOPOLOGY}. */
  static GroupView of(Reply reply) {
    if (reply == null) {
      return NONE;
    }
    Map<String, Reply> fields = reply.fields();
    return new GroupView(
        fields.get("voters").items().stream()
            .map(Reply::fields)
            .map(it -> new Voter(it.get("name").text(), it.get("control").text()))
            .toList(),
        fields.get("has-majority").equals(new Reply.Number(1)),
        fields.get("problems").items().stream().map(Reply::text).toList(),
        fields.get("warnings").items().stream().map(Reply::text).toList());
  }

  public boolean contains(String nameOrAddress) {
    return voters.stream()
        .anyMatch(it -> it.name.equals(nameOrAddress) || it.control.equals(nameOrAddress));
  }
}
