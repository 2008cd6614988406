package io.vedette.cli.importer.destination;

import static io.vedette.cli.importer.destination.ImportConfirmation.MAX_UNCONFIRMED_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportConfirmationTest {
  private static final Reply OK = new Reply.Text("OK");
  private static final Reply NO_REPLICAS = new Reply.Failure("NOREPLICAS Not enough good replicas");
  private static final Reply TIMED_OUT =
      new Reply.Failure("UNKNOWN The command was executed, but confirm-writes was not met");

  private final List<String> log = new ArrayList<>();
  private final ImportConfirmation confirmation = new ImportConfirmation(log::add);
  private final ImportConfirmation.Monitor monitor = confirmation.new Monitor();

  private void receive(Reply reply, long nowMs) {
    monitor.onReplies(List.of(OK, reply), nowMs);
  }

  @Test
  void theTargetsPolicyIsNeverWeakened() {
    assertThat(confirmation.policy("no")).contains("majority");
    assertThat(confirmation.policy("disk")).contains("majority-disk");
    assertThat(confirmation.policy("majority-disk")).isEmpty();
  }

  @Test
  void onlyALastingLackOfReplicasCausesAFallback() {
    receive(NO_REPLICAS, 0);
    receive(OK, 1);
    receive(TIMED_OUT, MAX_UNCONFIRMED_MS);
    receive(NO_REPLICAS, 2 * MAX_UNCONFIRMED_MS - 1);
    assertThat(confirmation.hasFallenBack()).isFalse();

    receive(NO_REPLICAS, 2 * MAX_UNCONFIRMED_MS);
    assertThat(confirmation.policy("no")).isEmpty();
    receive(NO_REPLICAS, 3 * MAX_UNCONFIRMED_MS);
    assertThat(log).singleElement().asString().contains("warning", "NOREPLICAS");
  }

  @Test
  void aPermissionErrorCausesNoPolicyFallback() {
    Reply denied = new Reply.Failure("NOPERM No permissions to access a key");
    receive(denied, 0);
    receive(denied, 2 * MAX_UNCONFIRMED_MS);
    assertThat(confirmation.hasFallenBack()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UNKNOWN This command was executed, but it could not be written to the append-only file.",
        "UNKNOWN The command was executed, but not confirmed before this copy stopped being the master."
      })
  void aFailureThatThePolicyDidNotCauseKeepsThePolicy(String error) {
    receive(new Reply.Failure(error), 0);
    receive(new Reply.Failure(error), MAX_UNCONFIRMED_MS);
    assertThat(confirmation.hasFallenBack()).isFalse();
  }
}
