package io.vedette.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.resp.Refusal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FencedReadsTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  @BeforeEach
  void fence() {
    rig.state.fencedReadRefusal = Refusal.parse("MASTERDOWN fenced");
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET k", "DBSIZE", "EVAL return(1) 0", "EVAL_RO return(1) 0"})
  void aCommandThatMayReturnDataIsRefused(String command) {
    assertThat(client.send(command)).isEqualTo("-MASTERDOWN fenced");
  }

  @Test
  void aTransactionThatWasQueuedBeforeTheFenceIsRefused() {
    rig.state.fencedReadRefusal = null;
    client.send("MULTI");
    client.send("GET k");
    rig.state.fencedReadRefusal = Refusal.parse("MASTERDOWN fenced");
    assertThat(client.send("EXEC")).startsWith("-EXECABORT").endsWith("MASTERDOWN fenced");
  }

  @Test
  void aClusterClientsReadWaitsForTheSuccessorButPingDoesNot() {
    rig.state.awaitsSuccessor = true;
    assertThat(client.send("PING")).isEqualTo("+PONG");
    assertThat(client.send("GET k")).isEmpty();
  }
}
