package io.vedette.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LayerTest {
  @Test
  void attributesJdkFramesToTheCallersLayer() {
    List<String> classes =
        List.of(
            "java.util.Arrays",
            "io.vedette.store.keyspace.table.Segment",
            "io.vedette.store.type.string.GetCommands",
            "io.vedette.node.engine.execution.CommandInvoker");
    assertThat(Layer.of(classes, false)).isEqualTo(Layer.KEY_SPACE);
  }

  @Test
  void repliesAndRequestsAreDifferentLayersOfOnePackage() {
    assertThat(Layer.of(List.of("io.vedette.protocol.resp.ReplyBuffer"), false))
        .isEqualTo(Layer.REPLY);
    assertThat(Layer.of(List.of("io.vedette.protocol.resp.RequestParser"), false))
        .isEqualTo(Layer.PARSER);
  }

  @Test
  void attributesNativeCallsToTheKernel() {
    assertThat(Layer.of(List.of("io.netty.channel.uring.Native"), true)).isEqualTo(Layer.KERNEL);
    assertThat(Layer.of(List.of("java.lang.Thread"), false)).isEqualTo(Layer.OTHER);
  }

  @Test
  void everyClassOnTheCommandPathHasALayer() {
    for (String name :
        List.of(
            io.vedette.node.engine.dispatch.ShardCore.class.getName(),
            io.vedette.node.log.ReplicationLog.class.getName(),
            io.vedette.store.keyspace.Database.class.getName(),
            io.vedette.transport.ReceiveBuffers.class.getName())) {
      assertThat(Layer.of(List.of(name), false)).as(name).isNotEqualTo(Layer.OTHER);
    }
  }
}
