package io.vedette.node.part.client;

import io.vedette.protocol.access.Users;
import io.vedette.protocol.login.ClientAnswers;
import io.vedette.protocol.login.ClientState;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.HelpText;
import io.vedette.store.command.Interruption;
import io.vedette.store.command.ReplyMode;
import io.vedette.store.command.Server;
import io.vedette.store.command.Session;
import java.util.Collection;

/** CLIENT at a copy. */
public final class ClientCommands {
  private ClientCommands() {}

  /** Adds the handlers. */
  public static void register(Commands commands, Users users) {
    ClientAnswers answers = new ClientAnswers(users);
    for (String name : ClientAnswers.NAMES) {
      commands.register(
          "client|" + name,
          x -> answers.answer(x.request(), x.session(), new Connections(x.server()), x.nowMs()));
    }
    commands
        .register("client|no-touch", ClientCommands::noTouch)
        .register("client|reply", ClientCommands::reply)
        .register("client|unblock", ClientCommands::unblock)
        .register("client|help", HelpText.handler(HELP));
  }

  private record Connections(Server server) implements ClientAnswers.Port {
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

  private static void noTouch(Execution x) {
    if (x.is(2, "ON")) {
      x.session().touchesKeys(false);
    } else if (x.is(2, "OFF")) {
      x.session().touchesKeys(true);
    } else {
      throw CommandError.SYNTAX;
    }
    x.keyspace().notesAccess(x.session().touchesKeys());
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
    boolean error = x.argumentCount() == 4 && x.is(3, Interruption.ERROR);
    if (x.argumentCount() == 4 && !error && !x.is(3, Interruption.TIMEOUT)) {
      throw new CommandError("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
    }
    long id = x.integer(2);
    for (Session session : x.server().sessions()) {
      Interruption waiting = session.interruption();
      if (session.id() == id && waiting != null) {
        waiting.end(error);
        x.reply().integer(1);
        return;
      }
    }
    x.reply().integer(0);
  }

  private static final String[] HELP = {
    "CACHING (YES|NO)",
    "    Track the keys of the next command, or do not, where OPTIN or OPTOUT leaves the choice.",
    "CONFIRM [<policy>|DEFAULT]",
    "    Choose who must have a write before this connection hears of it, or tell what it chose.",
    "GETNAME",
    "    The name of this connection.",
    "GETREDIR",
    "    The id of the connection that is told of changes instead of this one.",
    "ID",
    "    The id of this connection.",
    "INFO",
    "    This connection as a line of LIST.",
    "KILL <ip:port>",
    "    Close the connection from <ip:port>.",
    "KILL <option> <value> [<option> <value> [...]]",
    "    Close the connections that fit all options:",
    "    * ADDR <ip:port>: of the client",
    "    * LADDR <ip:port>: that the client connected to",
    "    * TYPE (NORMAL|MASTER|REPLICA|PUBSUB)",
    "    * USER <username>",
    "    * ID <client-id>",
    "    * SKIPME (YES|NO): whether to spare this connection (default: yes)",
    "LIST [TYPE (NORMAL|MASTER|REPLICA|PUBSUB) | ID <client-id> [<client-id> ...]]",
    "    The connections, one a line.",
    "MAINT_NOTIFICATIONS (ON|OFF) [MOVING-ENDPOINT-TYPE <type>]",
    "    Be told in RESP3 while commands wait for a new master, or for slots that move.",
    "NO-EVICT (ON|OFF)",
    "    Spare this connection when connections are closed to save memory.",
    "NO-TOUCH (ON|OFF)",
    "    Do not count this connection's commands as uses of their keys.",
    "PAUSE <timeout> [WRITE|ALL]",
    "    Let the commands of all clients, or those that write, wait for <timeout> milliseconds.",
    "REPLY (ON|OFF|SKIP)",
    "    Choose which replies this connection gets.",
    "SETINFO (LIB-NAME|LIB-VER) <value>",
    "    Say which client library is speaking.",
    "SETNAME <name>",
    "    Give this connection a name.",
    "TRACKING (ON|OFF) [REDIRECT <id>] [BCAST] [PREFIX <prefix> [...]] [OPTIN] [OPTOUT] [NOLOOP]",
    "    Be told when keys change that this connection has read.",
    "TRACKINGINFO",
    "    What TRACKING chose for this connection.",
    "UNBLOCK <client-id> [TIMEOUT|ERROR]",
    "    End the waiting of a connection, as if its time were up or with an error.",
    "UNPAUSE",
    "    End a pause.",
  };
}
