package io.vedette.store.type.hash;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;

/** Registers the hash commands, and implements those that read fields by name. */
public final class HashCommands {
  private static final int FIELD = 2;

  private HashCommands() {}

  public static void register(Commands commands) {
    ExpiryUnit.register(commands, "h", FieldExpireCommands::expire, FieldTtlCommands::ttl);
    commands
        .register("hget", HashCommands::get)
        .register("hmget", HashCommands::mGet)
        .register("hlen", HashCommands::length)
        .register("hstrlen", HashCommands::valueLength)
        .register("hexists", HashCommands::exists);
    HashWriteCommands.register(commands);
    HashCounterCommands.register(commands);
    HashIterationCommands.register(commands);
    HashRandomCommand.register(commands);
    FieldTtlCommands.register(commands);
    FieldGetSetCommands.register(commands);
  }

  private static void get(Execution x) {
    HashValue hash = HashLookup.namedFields(x);
    if (hash == null) {
      x.reply().nullBulk();
    } else {
      hash.reply(x.reply(), x.bytes(), x.offset(FIELD), x.length(FIELD));
    }
  }

  private static void mGet(Execution x) {
    HashValue hash = HashLookup.namedFields(x);
    ReplyBuffer reply = x.reply();
    reply.array(x.argumentCount() - FIELD);
    for (int i = FIELD; i < x.argumentCount(); i++) {
      if (hash == null) {
        reply.nullBulk();
      } else {
        hash.reply(reply, x.bytes(), x.offset(i), x.length(i));
      }
    }
  }

  private static void length(Execution x) {
    x.reply().integer(HashLookup.length(x));
  }

  private static void valueLength(Execution x) {
    HashValue hash = HashLookup.namedFields(x);
    x.reply()
        .integer(hash == null ? 0 : hash.valueLength(x.bytes(), x.offset(FIELD), x.length(FIELD)));
  }

  private static void exists(Execution x) {
    HashValue hash = HashLookup.namedFields(x);
    boolean found = hash != null && hash.contains(x.bytes(), x.offset(FIELD), x.length(FIELD));
    x.reply().integer(found ? 1 : 0);
  }
}
