package io.vedette.node.subsystem.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientFiltersTest {
  private static final Pattern ID = Pattern.compile("id=(\\d+) addr");

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection operator = rig.connect();
  private final ShardRig.Connection worker = rig.connect();
  private ShardRig.Connection recent;

  @BeforeEach
  void connectClients() {
    worker.send("CLIENT SETNAME worker");
    worker.send("CLIENT SETINFO LIB-NAME jedis");
    worker.send("CLIENT SETINFO LIB-VER 7");
    worker.send("SELECT 3");
    worker.send("MULTI");
    rig.nowMs += 5000;
    recent = rig.connect();
    operator.send("PING");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "MAXAGE 5; 1 2",
        "MAXAGE 6; ''",
        "IDLE 5; 2",
        "SKIPME yes; 2 3",
        "ID 1 2 NOT-ID 1 3; 2",
        "NAME worker; 2",
        "NAME \"\"; ''",
        "NOT-NAME worker; 1 3",
        "LIB-NAME jedis LIB-VER 7; 2",
        "LIB-NAME jedis NOT-LIB-VER 7; ''",
        "DB 3 DB 0; 1 3",
        "FLAGS x; 2",
        "FLAGS N; 1 3",
        "IP 127.0.0.1 USER default NOT-TYPE primary; 1 2 3",
        "IP 127.0.0; ''",
      })
  void listShowsTheClientsThatMatchAllFilters(String filters, String ids) {
    String reply = operator.send("CLIENT LIST " + filters);
    assertThat(reply).startsWith("$");
    assertThat(ID.matcher(reply).results().map(id -> id.group(1)).collect(Collectors.joining(" ")))
        .isEqualTo(ids);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "MAXAGE 0; -ERR maxage should be greater than 0",
        "IDLE x; -ERR idle is not an integer or out of range",
        "ID 2 0; -ERR client-id should be greater than 0",
        "FLAGS Q; -ERR Unknown flags found in the provided filter: Q",
        "NOT-MAXAGE 1; -ERR syntax error",
        "NAME worker OTHER r; -ERR syntax error",
      })
  void anInvalidFilterKillsNoClient(String filters, String error) {
    assertThat(operator.send("CLIENT KILL " + filters)).isEqualTo(error);
    assertThat(worker.isClosed()).isFalse();
  }

  @Test
  void killByAgeSparesTheCallerAndRecentClients() {
    assertThat(operator.send("CLIENT KILL MAXAGE 5")).isEqualTo(":1");
    assertThat(worker.isClosed()).isTrue();
    assertThat(recent.isClosed()).isFalse();
    assertThat(operator.isClosed()).isFalse();
  }
}
