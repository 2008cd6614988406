package io.vedette.node.engine;

import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.client.Clients;
import io.vedette.node.engine.reply.PushMessages;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import java.util.Collection;
import java.util.function.Consumer;

/**
 * The server operations that command handlers may call on their shard copy. Confined to the shard's
 * thread.
 *
 * @param resume resumes the commands of a waiting client
 * @param suspects is notified of suspected cross-protocol scripting attacks
 */
public record LocalServer(
    Clients clients,
    Consumer<ClientInputQueue> resume,
    PushMessages pushes,
    Consumer<Session> suspects)
    implements ServerContext {
  @Override
  public void block(Session session) {
    clients.block(session);
  }

  @Override
  public void unblock(Session session, byte[] reply) {
    ClientInputQueue client = clients.unblock(session, reply);
    if (client != null) {
      resume.accept(client);
    }
  }

  @Override
  public Collection<Session> sessions() {
    return clients.connections();
  }

  @Override
  public Session session(long id) {
    return clients.session(id);
  }

  @Override
  public Session running() {
    return pushes.running();
  }

  @Override
  public void close(Session session) {
    clients.kill(session);
  }

  @Override
  public void push(Session session, byte[] bytes, int offset, int length) {
    pushes.push(session, bytes, offset, length);
  }

  @Override
  public void onCrossProtocolAttack(Session session) {
    suspects.accept(session);
  }
}
