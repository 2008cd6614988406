package io.vedette.tests.fuzz;

import io.vedette.node.subsystem.debug.DebugCommands;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.type.Types;
import io.vedette.tests.differential.RespReply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Runs commands directly on a keyspace, without a server. A command returns its reply; any
 * exception that is not a client error reply propagates.
 */
final class StandaloneKeyspace {
  private static final long NOW_MS = 1_800_000_000_000L;
  private static final Commands COMMANDS = new Commands(CommandTable.standard());

  static {
    Types.register(COMMANDS);
    KeyCommands.register(COMMANDS);
    DebugCommands.register(COMMANDS, ms -> {}, null, line -> {}, Types::value, entry -> 0);
  }

  private final ReplyBuffer reply = new ReplyBuffer();
  private final Session session = new Session(1, "client:1", "server:1", NOW_MS, null);
  private final Execution execution;

  StandaloneKeyspace() {
    Keyspace keyspace = new Keyspace(1, new Random(5), (db, key) -> {});
    keyspace.advanceTo(NOW_MS);
    execution = new Execution(keyspace, null, reply, transaction -> {});
  }

  /** Executes a command. Strings hold one byte per char. */
  RespReply run(String... words) {
    List<byte[]> arguments = new ArrayList<>();
    for (String word : words) {
      arguments.add(word.getBytes(StandardCharsets.ISO_8859_1));
    }
    CommandBatch batch = new CommandBatch();
    batch.addCommand(arguments);
    CommandSpec spec = COMMANDS.resolve(batch, 0);
    reply.clear();
    execution.begin(batch, 0, spec, session, NOW_MS);
    try {
      COMMANDS.handler(spec).execute(execution);
    } catch (CommandError e) {
      reply.clear();
      reply.error(e.getMessage());
    }
    return RespReply.parse(reply.toByteArray());
  }
}
