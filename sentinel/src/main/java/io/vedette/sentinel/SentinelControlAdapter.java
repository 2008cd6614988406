package io.vedette.sentinel;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.netty.channel.EventLoop;
import io.vedette.control.wire.ControlTransport;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.api.CopyQuery;
import io.vedette.sentinel.api.FailoverResult;
import io.vedette.sentinel.api.SentinelControl;
import io.vedette.sentinel.view.SentinelViews;
import io.vedette.transport.Transport;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Forwards API requests and {@link LivenessConnection} events to {@link SentinelActor}.
 * Thread-safe.
 */
final class SentinelControlAdapter implements SentinelControl, LivenessConnection.Listener {
  private final ActorRef<SentinelActor.Command> sentinel;
  private final ActorSystem<?> system;
  private final ControlTransport wire;
  private final EventLoop loop;
  private final Transport transport;
  private final String copiesPassword;

  /**
   * @param loop for connections to copies; of the given transport
   * @param copiesPassword where members prove nothing; empty: none
   */
  SentinelControlAdapter(
      ActorRef<SentinelActor.Command> sentinel,
      ActorSystem<?> system,
      ControlTransport wire,
      EventLoop loop,
      Transport transport,
      String copiesPassword) {
    this.sentinel = sentinel;
    this.system = system;
    this.wire = wire;
    this.loop = loop;
    this.transport = transport;
    this.copiesPassword = copiesPassword;
  }

  @Override
  public void queryCopy(Endpoint copy, int protocol, byte[] command, Consumer<byte[]> answer) {
    ByteArrayOutputStream commands = new ByteArrayOutputStream();
    int repliesBefore = 0;
    String password = wire.loginPassword(copiesPassword);
    if (!password.isEmpty()) {
      commands.writeBytes(CommandText.of("AUTH", password));
      repliesBefore++;
    }
    if (protocol == 3) {
      commands.writeBytes(CommandText.of("HELLO", "3"));
      repliesBefore++;
    }
    commands.writeBytes(command);
    new CopyQuery(copy, commands.toByteArray(), repliesBefore, answer).ask(loop, transport);
  }

  @Override
  public void broadcastSetting(String directive, String value) {
    wire.settings().publish(directive, value);
  }

  @Override
  public <T> void query(Function<SentinelViews, T> look, Consumer<T> answer) {
    sentinel.tell(new SentinelActor.Look<>(look, answer));
  }

  @Override
  public void failover(String shard, Consumer<FailoverResult> answer) {
    sentinel.tell(new SentinelActor.RequestFailover(shard, answer));
  }

  @Override
  public void reshard(int shards, Consumer<Optional<String>> answer) {
    sentinel.tell(new SentinelActor.Reshard(shards, answer));
  }

  @Override
  public void spreadCopies() {
    sentinel.tell(SentinelActor.SpreadCopies.INSTANCE);
  }

  @Override
  public void cancelReshard() {
    sentinel.tell(SentinelActor.CancelReshard.INSTANCE);
  }

  @Override
  public void reconnect(List<String> shards) {
    sentinel.tell(new SentinelActor.Reconnect(shards));
  }

  @Override
  public Map<Endpoint, Long> silentPeers() {
    return wire.silentPeers();
  }

  @Override
  public void shutdown() {
    CoordinatedShutdown.get(system).run(CoordinatedShutdown.jvmExitReason());
  }

  @Override
  public void onOpened(Endpoint endpoint) {
    sentinel.tell(new SentinelActor.LivenessConnectionOpened(endpoint));
  }

  @Override
  public void onClosed(Endpoint endpoint) {
    sentinel.tell(new SentinelActor.LivenessConnectionClosed(endpoint));
  }

  @Override
  public void onRefused(Endpoint endpoint) {
    sentinel.tell(new SentinelActor.LivenessConnectionRefused(endpoint));
  }
}
