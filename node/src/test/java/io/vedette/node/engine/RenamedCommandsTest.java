package io.vedette.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.store.command.CommandRename;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class RenamedCommandsTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  @Test
  void clientsAndScriptsUseNewNamesButReplicationUsesTheOriginals() {
    rig.commands.rename(
        List.of(
            new CommandRename("set", "put"),
            new CommandRename("get", "set"),
            new CommandRename("flushall", "")));
    long start = rig.log.offset();
    assertThat(client.send("PUT a 1")).isEqualTo("+OK");
    assertThat(client.send("set a")).isEqualTo("$1 1");
    assertThat(client.send("get a")).startsWith("-ERR unknown command 'get'");
    assertThat(client.send("flushall")).startsWith("-ERR unknown command 'flushall'");
    assertThat(client.send("eval \"return redis.call('put','b','2')\" 0")).isEqualTo("+OK");
    assertThat(rig.logged(start).toLowerCase(Locale.ROOT))
        .contains("$3 set $1 a $1 1", "$3 set $1 b $1 2")
        .doesNotContain("$3 put $1");
  }
}
