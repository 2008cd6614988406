package io.vedette.node.subsystem.client;

import io.vedette.auth.acl.Users;
import io.vedette.auth.login.ClientReplies;
import io.vedette.auth.login.ClientState;
import io.vedette.store.command.ClientUnblocker;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.HelpText;
import io.vedette.store.command.ReplyMode;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import java.util.Collection;

/** Implements the CLIENT command on a shard copy. */
public final class ClientCommands {
  private ClientCommands() {}

  public static void register(Commands commands, Users users) {
    ClientReplies answers = new ClientReplies(users);
    for (String name : ClientReplies.NAMES) {
      commands.register(
          "client|" + name,
          x -> answers.answer(x.request(), x.session(), new Connections(x.server()), x.nowMs()));
    }
    commands
        .register("client|key-samples", ClientCommands::rejectKeySamples)
        .register("client|no-touch", ClientCommands::noTouch)
        .register("client|read-from", ClientCommands::rejectReadFrom)
        .register("client|reply", ClientCommands::reply)
        .register("client|unblock", ClientCommands::unblock)
        .register("client|help", HelpText.handler(HELP));
  }

  private record Connections(ServerContext server) implements ClientReplies.Port {
    @Override
    public Collection<Session> clients() {
      return server.sessions();
    }

    @Override
    public void close(ClientState client) {
      server.close((Session) client);
    }

    @Override
    public void closeAfterReply(ClientState client) {
      ((Session) client).closeAfterReply(true);
    }
  }

  private static void rejectKeySamples(Execution x) {
    throw new CommandError("ERR CLIENT KEY-SAMPLES requires a connection to a proxy");
  }

  private static void rejectReadFrom(Execution x) {
    throw new CommandError(
        "ERR CLIENT READ-FROM requires a connection to a proxy; this server answers reads itself");
  }

  private static void noTouch(Execution x) {
    if (x.is(2, "ON")) {
      x.session().touchesKeys(false);
    } else if (x.is(2, "OFF")) {
      x.session().touchesKeys(true);
    } else {
      throw CommandError.SYNTAX;
    }
    x.keyspace().recordsAccess(x.session().touchesKeys());
    x.reply().ok();
  }

  private static void reply(Execution x) {
    if (x.is(2, "ON")) {
      x.session().replyMode(ReplyMode.ON);
      x.reply().ok();
    } else if (x.is(2, "OFF")) {
      x.session().replyMode(ReplyMode.OFF);
    } else if (!x.is(2, "SKIP")) {
      throw CommandError.SYNTAX;
    } else if (x.session().replyMode() != ReplyMode.OFF) {
      x.session().replyMode(ReplyMode.SKIP_NEXT);
    }
  }

  private static void unblock(Execution x) {
    if (x.argumentCount() > 4) {
      throw CommandError.subcommandSyntax(x);
    }
    boolean error = x.argumentCount() == 4 && x.is(3, ClientUnblocker.ERROR);
    if (x.argumentCount() == 4 && !error && !x.is(3, ClientUnblocker.TIMEOUT)) {
      throw new CommandError("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
    }
    long id = x.integer(2);
    for (Session session : x.server().sessions()) {
      ClientUnblocker waiting = session.unblocker();
      if (session.id() == id && waiting != null) {
        waiting.unblock(error);
        x.reply().integer(1);
        return;
      }
    }
    x.reply().integer(0);
  }

  private static final String[] HELP = {
    "CACHING (YES|NO)",
    "    Enable or disable tracking of the keys of the next command in OPTIN or OPTOUT mode.",
    "CAPA <capability> [<capability> ...]",
    "    Declare the capabilities of this client.",
    "CONFIRM [<policy>|DEFAULT]",
    "    Set the write confirmation policy of this connection, or return the current one.",
    "GETNAME",
    "    Return the name of this connection.",
    "GETREDIR",
    "    Return the ID of the connection that receives this connection's invalidation messages.",
    "ID",
    "    Return the ID of this connection.",
    "INFO",
    "    Return information about this connection, in the format of LIST.",
    "KILL <ip:port>",
    "    Close the connection from <ip:port>.",
    "KILL <option> <value> [<option> <value> [...]]",
    "    Close the connections that match all of these filters:",
    "    * ADDR <ip:port>: the client's address",
    "    * LADDR <ip:port>: the local address that the client connected to",
    "    * TYPE (NORMAL|MASTER|REPLICA|PUBSUB)",
    "    * USER <username>",
    "    * ID <client-id> [<client-id> ...]",
    "    * NAME, LIB-NAME, LIB-VER, DB, IP or FLAGS, followed by a value",
    "    * any of the above with the prefix NOT-, which negates it",
    "    * MAXAGE <seconds>, IDLE <seconds>: connected or idle for at least this long",
    "    * SKIPME (YES|NO): whether to skip this connection (default: yes)",
    "LIST [<option> <value> [...]]",
    "    Return information about client connections, one per line. Accepts the filters of KILL.",
    "MAINT_NOTIFICATIONS (ON|OFF) [MOVING-ENDPOINT-TYPE <type>]",
    "    Receive RESP3 push notifications while a failover or slot migration delays commands.",
    "NO-EVICT (ON|OFF)",
    "    Protect this connection from client eviction.",
    "NO-TOUCH (ON|OFF)",
    "    Do not update the LRU/LFU data of keys that this connection accesses.",
    "PAUSE <timeout> [WRITE|ALL]",
    "    Suspend all commands, or only writes, for <timeout> milliseconds.",
    "REPLY (ON|OFF|SKIP)",
    "    Control which replies are sent to this connection.",
    "SETINFO (LIB-NAME|LIB-VER) <value>",
    "    Set the name or version of the client library.",
    "SETNAME <name>",
    "    Set the name of this connection.",
    "TRACKING (ON|OFF) [REDIRECT <id>] [BCAST] [PREFIX <prefix> [...]] [OPTIN] [OPTOUT] [NOLOOP]",
    "    Control invalidation messages for client-side caching.",
    "TRACKINGINFO",
    "    Return the tracking settings of this connection.",
    "UNBLOCK <client-id> [TIMEOUT|ERROR]",
    "    Unblock a blocked connection, as if it had timed out or with an error.",
    "UNPAUSE",
    "    Resume clients suspended by PAUSE.",
  };
}
