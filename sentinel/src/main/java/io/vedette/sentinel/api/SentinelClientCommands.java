package io.vedette.sentinel.api;

import io.vedette.auth.login.ClientReplies;
import io.vedette.auth.login.ClientState;
import io.vedette.protocol.resp.HelpReply;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** CLIENT and its subcommands. */
final class SentinelClientCommands implements ClientReplies.Port {
  private final ApiContext context;
  private final ClientReplies answers;

  SentinelClientCommands(ApiContext context) {
    this.context = context;
    this.answers = new ClientReplies(context.users().all());
  }

  List<ApiCommand> all() {
    List<ApiCommand> all = new ArrayList<>();
    for (String name : ClientReplies.NAMES) {
      all.add(
          ApiCommand.of(
              "client|" + name,
              (session, args, out) ->
                  answers.answer(session.asked, session, this, context.clockMs().getAsLong())));
    }
    all.add(ApiCommand.of("client|help", SentinelClientCommands::help));
    return all;
  }

  @Override
  public Collection<SentinelSession> clients() {
    return context.clients().all();
  }

  @Override
  public void close(ClientState client) {
    ((SentinelSession) client).wire.closeAfterFlush();
  }

  @Override
  public void closeAfterReply(ClientState client) {
    ((SentinelSession) client).closing = true;
  }

  private static void help(SentinelSession session, String[] args, ReplyBuffer out) {
    HelpReply.write(
        out,
        "client",
        "GETNAME",
        "    Return the name of the current connection.",
        "ID",
        "    Return the ID of the current connection.",
        "INFO",
        "    Return information about the current client connection.",
        "KILL <ip:port>",
        "    Kill connection made from <ip:port>.",
        "KILL <option> <value> [<option> <value> [...]]",
        "    Kill connections. Options are: ID, ADDR, LADDR, TYPE, USER, NAME, LIB-NAME,",
        "    LIB-VER, IP and FLAGS, each also with the prefix NOT-; MAXAGE, IDLE and SKIPME.",
        "LIST [<option> <value> [...]]",
        "    Return information about client connections. Accepts the options of KILL.",
        "NO-EVICT (ON|OFF)",
        "    Accepted for compatibility. Sentinels never evict clients.",
        "SETINFO <LIB-NAME | LIB-VER> <value>",
        "    Set client meta attributes.",
        "SETNAME <name>",
        "    Assign the name <name> to the current connection.");
  }
}
