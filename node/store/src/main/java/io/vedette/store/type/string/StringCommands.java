package io.vedette.store.type.string;

import io.vedette.store.command.Commands;

/** Registers the string commands. */
public final class StringCommands {
  private StringCommands() {}

  public static void register(Commands commands) {
    commands
        .register("get", GetCommands::get)
        .register("mget", GetCommands::mGet)
        .register("getdel", GetCommands::getDel)
        .register("delifeq", GetCommands::delIfEqual)
        .register("delex", GetCommands::delIf)
        .register("digest", GetCommands::digest)
        .register("getex", GetCommands::getEx)
        .register("strlen", GetCommands::strLen)
        .register("set", SetCommand::set)
        .register("setnx", SetCommand::setNx)
        .register("setex", SetCommand::setEx)
        .register("psetex", SetCommand::pSetEx)
        .register("getset", SetCommand::getSet)
        .register("mset", MultiSetCommands::mSet)
        .register("msetnx", MultiSetCommands::mSetNx)
        .register("msetex", MultiSetCommands::mSetEx)
        .register("append", RangeCommands::append)
        .register("setrange", RangeCommands::setRange)
        .register("getrange", RangeCommands::getRange)
        .register("substr", RangeCommands::getRange)
        .register("incr", CounterCommands::incr)
        .register("decr", CounterCommands::decr)
        .register("incrby", CounterCommands::incrBy)
        .register("decrby", CounterCommands::decrBy)
        .register("incrbyfloat", CounterCommands::incrByFloat)
        .register("increx", IncrExCommand::incrEx)
        .register("lcs", LcsCommand::lcs);
  }
}
