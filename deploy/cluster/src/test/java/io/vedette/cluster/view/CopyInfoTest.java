package io.vedette.cluster.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.protocol.health.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyInfoTest {
  @Test
  void parsesTheRoleReplyOfMastersAndReplicas() {
    Reply online =
        new Reply.Many(
            List.of(new Reply.Text("127.0.0.1"), new Reply.Text("2"), new Reply.Text("120")));
    CopyInfo master =
        CopyInfo.read(
            Address.local(1),
            new Reply.Many(
                List.of(
                    new Reply.Text("master"),
                    new Reply.Number(120),
                    new Reply.Many(List.of(online)))));
    assertThat(master.isMaster()).isTrue();
    assertThat(master.onlineReplicas()).isEqualTo(1);
    CopyInfo replica = CopyInfo.read(Address.local(2), slave("connected", 100));
    assertThat(CopyInfo.read(Address.local(2), slave("sync", -1)).follows()).isFalse();
    assertThat(CopyInfo.read(Address.local(2), new Reply.Failure("LOADING wait")).role())
        .isEqualTo("unknown role: LOADING wait");
    assertThat(replica.follows()).isTrue();
    ShardView shard = new ShardView("shard-0", "0-1", 1, 110, master, List.of(replica), 0, 0);
    assertThat(shard.lagBytes(replica)).as("without the writes during the survey").isEqualTo(10);
    assertThat(Problem.sentences(shard.obstacles(1)))
        .containsExactly("shard-0: 0 of 1 replicas in sync");
    assertThat(Problem.sentences(shard.obstacles(0))).isEmpty();
    ShardView written = new ShardView("shard-0", "0-1", 1, 100, master, List.of(replica), 0, 0);
    assertThat(Problem.sentences(written.obstacles(1)))
        .as("clients write while the copies are asked")
        .isEmpty();
  }

  private static Reply slave(String state, long offset) {
    return new Reply.Many(
        List.of(
            new Reply.Text("slave"),
            new Reply.Text("127.0.0.1"),
            new Reply.Number(1),
            new Reply.Text(state),
            new Reply.Number(offset)));
  }
}
