package io.vedette.node.proxy.local;

import io.vedette.auth.login.AclReplies;
import io.vedette.auth.login.Login;
import io.vedette.auth.login.Request;
import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.node.proxy.client.CommandErrors;
import io.vedette.node.proxy.client.LocalCall;
import io.vedette.node.proxy.client.PausedClients;
import io.vedette.node.proxy.client.ProxyClientCommands;
import io.vedette.node.proxy.client.ProxyClientInfo;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxyMonitors;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.upstream.codec.BufferedRequest;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ErrorReply;
import io.vedette.protocol.resp.HelpReply;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.SettingOverrides;
import io.vedette.store.channel.PubSubHelp;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.ReplyMode;
import io.vedette.store.script.ScriptHelp;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Executes the commands that concern the client's connection or the proxy itself, such as PING,
 * SELECT, AUTH and CLIENT. There is one instance per event loop.
 */
public final class LocalCommands {
  private static final Set<String> FORWARDED =
      Set.of("command", "hotkeys", "slowlog", "commandlog", "latency", "memory", "xgroup", "xinfo");

  /** Health checks, and the commands with which their client libraries open a connection. */
  private static final Set<String> HEALTH_CHECKS =
      Set.of(
          "ping",
          "echo",
          "info",
          "role",
          "select",
          "client|id",
          "client|getname",
          "client|setname",
          "client|setinfo",
          "client|capa",
          "client|maint_notifications",
          "client|reply");

  /** The length of {@code HELLO version AUTH user password}. */
  private static final int HELLO_AUTH_ARGUMENTS = 5;

  /** The limit of a reply to another proxy, which must fit into one control frame. */
  private static final int MAX_PEER_REPLY_BYTES = 4_000_000;

  private final ProxyCore core;
  private final ProxyProcessInfo processInfo;
  private final Executor loop;
  private final PausedClients paused;
  private final ProxyUsers users;
  private final Login masterLogin;
  private final Login replicaLogin;
  private final AclReplies acl;
  private final ProxyClientCommands clients;
  private final ProxyInfo info;
  private final ProxyConfigCommands config;
  private final ProxySaveCommands saves;
  private final ProxyMonitors monitors;
  private final ProxyConfig atStart;

  public LocalCommands(ProxyCore core, ProxyProcessInfo processInfo, Executor loop) {
    this.core = core;
    this.processInfo = processInfo;
    this.loop = loop;
    this.paused = new PausedClients(core, processInfo.clients());
    this.users = new ProxyUsers(processInfo.config(), processInfo.clients(), core);
    users.users().allChannelsByDefault(processInfo.settings()::hasAllChannelsByDefault);
    this.masterLogin = users.login("master");
    this.replicaLogin = users.login("replica");
    this.acl = users.acl();
    this.clients = new ProxyClientCommands(core, processInfo.clients(), users.users());
    core.trackers().setBroadcastPrefixes(processInfo.clients().broadcastPrefixes());
    this.monitors = processInfo.clients().monitors();
    this.atStart = processInfo.config();
    core.replicas().configure(atStart.zone(), processInfo.clients().replicaReads());
    this.saves = new ProxySaveCommands(core, processInfo.clients().runningSave());
    this.info = new ProxyInfo(core, processInfo);
    this.config =
        new ProxyConfigCommands(
            core,
            processInfo.settings(),
            processInfo.config().databaseDirectives(),
            processInfo.commands(),
            loop);
  }

  /**
   * Whether a command must wait for the first topology, which follows the database's users. Until
   * then, the proxy knows only the password in its file, which the database may have replaced.
   */
  public boolean needsTopology(CommandSpec spec, CommandBatch batch, int command) {
    int arguments = batch.argumentCount(command);
    return switch (spec.name()) {
      case "auth" -> arguments > 2 || !users.expects(batch.copy(command, 1, Integer.MAX_VALUE));
      case "hello" -> arguments >= HELLO_AUTH_ARGUMENTS;
      default -> !HEALTH_CHECKS.contains(spec.name());
    };
  }

  private static String familyOf(CommandSpec spec) {
    return spec.container() == null ? spec.name() : spec.container().name();
  }

  public ProxyUsers users() {
    return users;
  }

  public PausedClients paused() {
    return paused;
  }

  public ClientRegistry registry() {
    return processInfo.clients();
  }

  public ProxyMonitors monitors() {
    return monitors;
  }

  public ProxyConfig config() {
    return atStart;
  }

  /**
   * Answers a command.
   *
   * @return false if it has to wait until everything before it is answered
   */
  public boolean run(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    ReplyBuffer out = core.scratch();
    out.protocol(session.protocol());
    LocalCall call = new LocalCall(session, batch, command, spec, out);
    // These may switch the client to other upstream connections, where later commands could
    // overtake earlier ones. The lines of MONITOR could overtake its reply.
    boolean needsQuiet =
        switch (spec.name()) {
          case "hello", "reset", "monitor", "client|confirm", "client|read-from" -> true;
          case "auth" -> core.knowsPolicies();
          default -> false;
        };
    if (needsQuiet && session.hasUnanswered()) {
      return false;
    }
    try {
      answer(call);
    } catch (ErrorReply e) {
      out.clear();
      out.error(e.getMessage());
    }
    if (out.size() > 0 && ProxyBroadcast.appliesTo(call, processInfo.settings())) {
      ProxyBroadcast.start(core, processInfo.clients().peers(), loop, call);
    }
    if (out.size() > 0) {
      session.output.reply(out);
    }
    return true;
  }

  /**
   * Runs a command of another proxy's {@link ProxyBroadcast}. That proxy has checked the client's
   * permissions.
   *
   * @return the RESP2 reply with one char for each byte
   */
  public String runForPeer(byte[] request) {
    CommandBatch batch = BufferedRequest.parse(request, 0, request.length, -1);
    CommandSpec spec =
        CommandTable.standard()
            .find(batch.bytes(), batch.offset(0, 0), batch.length(0, 0))
            .subcommand(batch.bytes(), batch.offset(0, 1), batch.length(0, 1));
    LocalCall call = new LocalCall(null, batch, 0, spec, new ReplyBuffer());
    try {
      if (!ProxyBroadcast.appliesTo(call, processInfo.settings())) {
        call.error("ERR this release does not accept the command from another proxy");
      } else if (call.is(0, "CONFIG")) {
        config.run(call);
      } else {
        clients.run(call);
      }
    } catch (ErrorReply e) {
      call.error(e.getMessage());
    }
    if (call.out().size() > MAX_PEER_REPLY_BYTES) {
      call.out().clear();
      call.error("ERR too many clients to list; add a filter such as TYPE or USER");
    }
    return new String(call.out().toByteArray(), StandardCharsets.ISO_8859_1);
  }

  /** Returns the proxy's own reply to merge with those of the shards; null for none. */
  public byte[] localContribution(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    if (!spec.name().equals("acl|log")) {
      return null;
    }
    ReplyBuffer own = new ReplyBuffer();
    own.protocol(session.protocol());
    try {
      acl.answer(new Request(batch, command, spec, own), session.info());
    } catch (ErrorReply e) {
      own.error(e.getMessage());
    }
    return own.toByteArray();
  }

  private void answer(LocalCall call) {
    String family = familyOf(call.spec());
    if (FORWARDED.contains(family)) {
      forwardToFirstShard(call);
      return;
    }
    ReplyBuffer out = call.out();
    ProxyClientInfo client = call.session().info();
    Login login = client.isReadOnly() ? replicaLogin : masterLogin;
    switch (family) {
      case "ping" -> ping(call);
      case "echo" -> call.bulk(1);
      case "select" -> select(call);
      case "auth" -> {
        login.auth(call.request(), client, core.nowMs());
        call.session().onPolicyChanged();
      }
      case "hello" -> {
        login.hello(call.request(), client, core.nowMs());
        call.session().onPolicyChanged();
      }
      case "time" -> time(call);
      case "role" -> role(call);
      case "client" -> clients.run(call);
      case "info" -> info.info(call);
      case "config" -> config(call);
      case "acl" -> acl(call);
      case "save", "bgsave", "lastsave", "replconf", "sync" -> saves.run(call);
      case "module" -> out.array(0);
      case "monitor" -> monitors.add(call.session());
      case "script" ->
          HelpReply.write(call.out(), "script", ScriptHelp.SCRIPT.toArray(String[]::new));
      case "function" ->
          HelpReply.write(call.out(), "function", ScriptHelp.FUNCTION.toArray(String[]::new));
      case "pubsub" ->
          HelpReply.write(call.out(), "pubsub", PubSubHelp.LINES.toArray(String[]::new));
      case "object" -> HelpReply.writeObject(call.out());
      case "reset" -> reset(call);
      case "quit" -> {
        out.ok();
        call.session().closeAfterThisReply();
      }
      default -> out.error(CommandErrors.impossible(call.spec(), core.routing().topology()));
    }
  }

  private static void ping(LocalCall call) {
    if (call.arguments() > 2) {
      call.error(CommandErrors.wrongArity(call.spec()));
      return;
    }
    boolean subscriber = call.session().isSubscriber() && call.session().protocol() == 2;
    if (subscriber) {
      call.out().array(2);
      call.out().bulk("pong");
    }
    if (call.arguments() == 2) {
      call.bulk(1);
    } else if (subscriber) {
      call.out().bulk("");
    } else {
      call.out().pong();
    }
  }

  /** The database that a SELECT names; negative if its argument is not a valid index. */
  public int databaseOf(CommandBatch batch, int command) {
    int offset = batch.offset(command, 1);
    int length = batch.length(command, 1);
    if (!Decimal.isLong(batch.bytes(), offset, length)) {
      return -1;
    }
    long index = Decimal.parse(batch.bytes(), offset, length);
    return index >= 0 && index < atStart.databases() ? (int) index : -1;
  }

  private void select(LocalCall call) {
    int database = databaseOf(call.batch(), call.command());
    if (database >= 0) {
      call.session().select(database);
      call.out().ok();
    } else if (!call.isInteger(1)) {
      call.error(CommandErrors.BAD_NUMBER);
    } else if (call.integer(1) != (int) call.integer(1)) {
      call.error(CommandError.BEYOND_INT);
    } else {
      call.error("ERR DB index is out of range");
    }
  }

  private void acl(LocalCall call) {
    acl.answer(call.request(), call.session().info());
    if (call.is(1, "SETUSER") || call.is(1, "DELUSER")) {
      closeForbidden(call.session());
      DelayedReply.until(users.deliverChanges(), call, loop);
    }
  }

  /** The other event loops close their clients when the change reaches them. */
  private void closeForbidden(ProxySession requester) {
    for (ProxySession session : core.sessions()) {
      if (!session.info().isForbidden()) {
        continue;
      }
      if (session == requester) {
        session.closeAfterThisReply();
      } else {
        session.closeNow();
      }
    }
  }

  /** Handles CONFIG. Setting {@code requirepass} changes the default user database-wide. */
  private void config(LocalCall call) {
    String required = SettingOverrides.ALSO_REQUIRED.get(call.spec().name());
    Refusal refusal =
        required == null
            ? null
            : users.refusal(
                call.session().info(),
                CommandTable.standard().find(required),
                call.batch(),
                call.command());
    if (refusal != null) {
      call.error(refusal.reply());
    } else if (call.spec().ownName().equals("set")
        && call.arguments() == 4
        && call.is(2, "requirepass")) {
      users.password(call.latin1(3));
      call.out().ok();
      DelayedReply.until(users.deliverChanges(), call, loop);
    } else {
      config.run(call);
    }
  }

  private void time(LocalCall call) {
    long micros = core.wallMicros();
    call.out().array(2);
    call.out().bulkLong(micros / 1_000_000);
    call.out().bulkLong(micros % 1_000_000);
  }

  /** A proxy has no replication offset. Its replica port names its client port as the master. */
  private void role(LocalCall call) {
    if (call.session().info().isReadOnly()) {
      call.out().array(5);
      call.out().bulk("slave");
      call.out().bulk(processInfo.announcedAddress().host());
      call.out().integer(processInfo.announcedAddress().port());
      call.out().bulk("connected");
      call.out().integer(0);
      return;
    }
    call.out().array(3);
    call.out().bulk("master");
    call.out().integer(0);
    call.out().array(0);
  }

  /** Forwards the request to one shard. Any shard will do, since all know the same commands. */
  private void forwardToFirstShard(LocalCall call) {
    ReplyBuffer request = core.request(call.batch(), call.command());
    call.session()
        .begin(Kind.READ, request.size())
        .submit(
            core.shard(0).upstream(call.session().protocol()), request.bytes(), 0, request.size());
  }

  private void reset(LocalCall call) {
    ProxySession session = call.session();
    session.transaction.reset();
    core.subscribers().leave(session);
    core.trackers().stopTracking(session);
    monitors.remove(session.info());
    session.select(0);
    session.info().protocol(2);
    session.info().name("");
    session.info().evictable(true);

    session.info().wantsMaintenanceNotices(false);
    session.info().confirmedBy(null);
    session.info().resetRoutingOptions();
    session.output.replyMode(ReplyMode.ON);
    users.onConnected(session.info());
    session.onPolicyChanged();
    call.out().simple("RESET");
  }
}
