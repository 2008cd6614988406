package io.vedette.node.proxy.client;

import io.vedette.auth.acl.Users;
import io.vedette.auth.login.ClientReplies;
import io.vedette.auth.login.ClientState;
import io.vedette.protocol.reads.ReadFrom;
import io.vedette.protocol.resp.ErrorReply;
import io.vedette.protocol.resp.HelpReply;
import io.vedette.store.client.TrackingOptions;
import io.vedette.store.client.TrackingReplies;
import io.vedette.store.command.ClientUnblocker;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.ReplyMode;
import io.vedette.store.command.TrackingMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Implements the CLIENT subcommands in the proxy. */
public final class ProxyClientCommands implements ClientReplies.Port {
  private final ProxyCore core;
  private final ClientRegistry registry;
  private final ClientReplies answers;

  public ProxyClientCommands(ProxyCore core, ClientRegistry registry, Users users) {
    this.core = core;
    this.registry = registry;
    this.answers = new ClientReplies(users);
  }

  @Override
  public Collection<ProxyClientInfo> clients() {
    return registry.all();
  }

  @Override
  public void close(ClientState client) {
    ((ProxyClientInfo) client).kill.run();
  }

  @Override
  public void closeAfterReply(ClientState client) {
    ((ProxyClientInfo) client).session.closeAfterThisReply();
  }

  /** Executes the command. A thrown {@link ErrorReply} becomes its reply. */
  public void run(LocalCall call) {
    ProxyClientInfo me = call.session() == null ? null : call.session().info();
    if (call.spec().ownName().equals("capa")) {
      for (int i = 2; i < call.arguments(); i++) {
        me.isUnordered |= call.is(i, "UNORDERED");
      }
    }
    if (answers.answer(call.request(), me, this, core.nowMs())) {
      return;
    }
    switch (call.spec().ownName()) {
      case "confirm" ->
          ClientReplies.confirm(
              call.request(),
              me,
              policy -> {
                me.confirmedBy(policy);
                call.session().onPolicyChanged();
              });
      case "read-from" -> readFrom(call, me);
      case "key-samples" -> reportKeySamples(call, me);
      case "no-touch" -> noTouch(call, me);
      case "unblock" -> unblock(call);
      case "pause" -> registry.pause().begin(call, core.nowMs());
      case "unpause" -> {
        registry.pause().end();
        call.out().ok();
      }
      case "reply" -> reply(call);
      case "tracking" -> track(call, me);
      case "caching" -> cache(call, me);
      case "getredir" -> call.out().integer(TrackingReplies.redirect(me.tracking));
      case "trackinginfo" -> TrackingReplies.inform(call.out(), me.tracking);
      case "help" -> help(call);
      default -> call.error(CommandErrors.impossible(call.spec(), core.routing().topology()));
    }
  }

  private static void noTouch(LocalCall call, ProxyClientInfo me) {
    if (!call.is(2, "ON") && !call.is(2, "OFF")) {
      throw CommandError.SYNTAX;
    }
    me.touchesKeys = call.is(2, "OFF");
    call.out().ok();
  }

  private static void readFrom(LocalCall call, ProxyClientInfo me) {
    if (call.arguments() > 3) {
      call.error(CommandErrors.wrongArity(call.spec()));
      return;
    }
    if (call.arguments() == 2) {
      call.out().bulk(me.readFrom == null ? "default" : me.readFrom.word());
      return;
    }
    ReadFrom mode = ReadFrom.of(call.text(2)).orElse(null);
    if (mode == null && !call.is(2, "DEFAULT")) {
      call.error(
          "ERR CLIENT READ-FROM argument must be one of the following: default, " + ReadFrom.WORDS);
      return;
    }
    me.readFrom = mode;
    call.session().onPolicyChanged();
    call.out().ok();
  }

  private void track(LocalCall call, ProxyClientInfo me) {
    List<byte[]> words = new ArrayList<>();
    for (int i = 3; i < call.arguments(); i++) {
      words.add(call.bytes(i));
    }
    TrackingOptions options = TrackingOptions.parse(words, id -> registry.find(id) != null);
    if (call.is(2, "ON")) {
      options.check(me.tracking);
      TrackingMode choice = new TrackingMode();
      if (me.tracking != null) {
        choice.prefixes.addAll(me.tracking.prefixes);
      }
      options.applyTo(choice);
      ProxyClientInfo target = choice.redirect == 0 ? null : registry.find(choice.redirect);
      if (core.trackers().startTracking(call.session(), choice, target)) {
        call.out().ok();
      }
    } else if (call.is(2, "OFF")) {
      core.trackers().stopTracking(call.session());
      call.out().ok();
    } else {
      throw CommandError.SYNTAX;
    }
  }

  private static void cache(LocalCall call, ProxyClientInfo me) {
    TrackingReplies.cache(me.tracking, call.text(2));
    call.out().ok();
  }

  private void unblock(LocalCall call) {
    boolean error = call.arguments() == 4 && call.is(3, ClientUnblocker.ERROR);
    if (call.arguments() > 4) {
      throw call.request().subcommandSyntax();
    } else if (call.arguments() == 4 && !error && !call.is(3, ClientUnblocker.TIMEOUT)) {
      call.error("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
    } else if (!call.isInteger(2)) {
      call.error(CommandErrors.BAD_NUMBER);
    } else {
      ProxyClientInfo client = registry.find(call.integer(2));
      call.out().integer(client != null && client.wait.unblock(error) ? 1 : 0);
    }
  }

  private static void reply(LocalCall call) {
    if (call.is(2, "ON")) {
      call.session().output.replyMode(ReplyMode.ON);
      call.out().ok();
    } else if (call.is(2, "OFF")) {
      call.session().output.replyMode(ReplyMode.OFF);
    } else if (call.is(2, "SKIP")) {
      call.session().output.skipNextReply();
    } else {
      call.error("ERR syntax error");
    }
  }

  private static void help(LocalCall call) {
    HelpReply.write(
        call.out(),
        "client",
        "CACHING (YES|NO)",
        "    Enable/disable tracking of the keys for next command in OPTIN/OPTOUT modes.",
        "CAPA <capability> [<capability> ...]",
        "    Declare the capabilities of this client.",
        "CONFIRM [<policy>|DEFAULT]",
        "    Set or return the write confirmation policy of the current connection.",
        "GETNAME",
        "    Return the name of the current connection.",
        "GETREDIR",
        "    Return the client ID we are redirecting to when tracking is enabled.",
        "ID",
        "    Return the ID of the current connection.",
        "INFO",
        "    Return information about the current client connection.",
        "KEY-SAMPLES",
        "    Return the keys of a sample of this proxy's recent transactions and scripts.",
        "KILL <ip:port>",
        "    Kill connection made from <ip:port>.",
        "KILL <option> <value> [<option> <value> [...]]",
        "    Kill connections. Options are:",
        "    * ADDR (<ip:port>|<unixsocket>:0)",
        "    * LADDR (<ip:port>|<unixsocket>:0)",
        "    * TYPE (NORMAL|MASTER|REPLICA|PUBSUB)",
        "    * USER <username>",
        "    * ID <client-id> [<client-id> ...]",
        "    * NAME, LIB-NAME, LIB-VER, DB, IP or FLAGS, followed by a value",
        "    * any of the above with the prefix NOT-, which negates it",
        "    * MAXAGE <seconds>, IDLE <seconds>",
        "    * SKIPME (YES|NO)",
        "LIST [<option> <value> [...]]",
        "    Return information about client connections. Accepts the options of KILL.",
        "MAINT_NOTIFICATIONS (ON|OFF) [MOVING-ENDPOINT-TYPE <type>]",
        "    Enable/disable RESP3 notifications about failovers and slot migrations.",
        "NO-EVICT (ON|OFF)",
        "    Protect current client connection from eviction.",
        "NO-TOUCH (ON|OFF)",
        "    Do not update the LRU/LFU data of keys that this connection accesses.",
        "PAUSE <timeout> [WRITE|ALL]",
        "    Suspend all, or just write, clients for <timeout> milliseconds.",
        "READ-FROM [MASTER|REPLICA|NEAREST|DEFAULT]",
        "    Set or return the shard copy that serves the reads of the current connection.",
        "REPLY (ON|OFF|SKIP)",
        "    Control the replies sent to the current connection.",
        "SETINFO <option> <value>",
        "    Set client meta attr. Options are:",
        "    * LIB-NAME: the client lib name.",
        "    * LIB-VER: the client lib version.",
        "SETNAME <name>",
        "    Assign the name <name> to the current connection.",
        "TRACKING (ON|OFF) [REDIRECT <id>] [BCAST] [PREFIX <prefix> [...]] [OPTIN] [OPTOUT]"
            + " [NOLOOP]",
        "    Control server assisted client side caching.",
        "TRACKINGINFO",
        "    Report tracking status for the current connection.",
        "UNBLOCK <clientid> [TIMEOUT|ERROR]",
        "    Unblock the specified blocked client.",
        "UNPAUSE",
        "    Stop the current client pause, resuming traffic.");
  }

  private void reportKeySamples(LocalCall call, ProxyClientInfo me) {
    if (me.account().user().readsAllData(call.spec(), call.batch(), call.command())) {
      registry.keySampler().report(call.out(), core.nowMs());
    } else {
      call.error("NOPERM CLIENT KEY-SAMPLES requires read access to all keys and all databases");
    }
  }
}
