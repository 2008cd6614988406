package io.vedette.node.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DatabaseConfigCommandTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  @BeforeEach
  void register() {
    DatabaseConfigCommand.of(rig.commands, rig.config);
  }

  @Test
  void appliesSettingsAndReturnsTheirCanonicalNames() {
    assertThat(client.send("VEDETTE CONFIG Slowlog-Max-Len 7 lua-time-limit 80"))
        .isEqualTo("+slowlog-max-len busy-reply-threshold");
    assertThat(rig.config.matching(List.of("slowlog-max-len"))).containsValue("7");
  }

  @Test
  void rejectsInvalidOrUnauthorizedChanges() {
    assertThat(client.send("VEDETTE CONFIG slowlog-max-len x")).startsWith("-ERR CONFIG SET");
    assertThat(client.send("VEDETTE CONFIG replica-priority 7")).startsWith("-ERR 'replica-prio");
    assertThat(client.send("VEDETTE CONFIG slowlog-max-len 7 hz")).isEqualTo("-ERR syntax error");
    client.send("ACL SETUSER ann on >pw ~* &* +@all -debug");
    client.send("AUTH ann pw");
    assertThat(client.send("VEDETTE CONFIG slowlog-max-len 7")).startsWith("-NOPERM");
  }
}
