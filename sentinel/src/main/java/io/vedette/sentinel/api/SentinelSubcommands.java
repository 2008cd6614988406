package io.vedette.sentinel.api;

import io.vedette.control.message.Role;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.sentinel.failover.UpgradeStep;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.sentinel.placement.Resharding;
import io.vedette.sentinel.view.ProcessView;
import io.vedette.sentinel.view.SentinelViews;
import io.vedette.sentinel.view.SentinelViews.MasterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** SENTINEL and its subcommands. */
final class SentinelSubcommands {

  /** Redis subcommands that do not apply, because the topology is decided by consensus. */
  private static final List<String> UNSUPPORTED_SUBCOMMANDS =
      List.of("monitor", "remove", "set", "info-cache", "simulate-failure", "debug");

  private static final Refusal UNKNOWN_MASTER = Refusal.error("No such master with that name");

  private final ApiContext context;
  private final SentinelControl control;

  SentinelSubcommands(ApiContext context) {
    this.context = context;
    this.control = context.control();
  }

  List<ApiCommand> all() {
    List<ApiCommand> all =
        new ArrayList<>(
            List.of(
                sub("get-master-addr-by-name", this::getMasterAddress),
                sub("masters", (s, _, _) -> view(s, SentinelViews::masters)),
                sub("master", ofMaster((_, master) -> master.state())),
                sub("replicas", ofMaster((_, master) -> master.replicas())),
                sub("slaves", ofMaster((_, master) -> master.replicas())),
                sub("sentinels", ofMaster((views, _) -> views.peers())),
                sub("ckquorum", ofMaster((views, _) -> views.quorum())),
                sub("events", this::events),
                sub("failover", this::failover),
                sub("reshard", this::reshard),
                sub("placement", this::placement),
                sub("recover", this::recover),
                sub("leave", this::leave),
                sub("stay", this::stay),
                sub("standby", this::standby),
                sub("spread", this::spread),
                sub("upgrade", this::upgrade),
                sub("is-master-down-by-addr", this::replyIsMasterDown),
                sub("reset", this::reset),
                sub("myid", (s, args, out) -> out.bulk(context.identity().id())),
                sub("config", this::config),
                sub("settings", (s, args, out) -> ViewReply.write(control.databaseSettings(), out)),
                // No-ops: decisions are persisted before they are announced, and no scripts run.
                sub("flushconfig", (s, args, out) -> out.ok()),
                sub(
                    "problems",
                    (s, _, _) -> ViewReply.sendDiagnosis(control, s, control::problems)),
                sub(
                    "survives",
                    (s, _, _) -> ViewReply.sendDiagnosis(control, s, control::faultTolerance)),
                sub("pending-scripts", (s, args, out) -> out.array(0)),
                sub("topology", this::topology),
                sub("help", SentinelHelp::write)));
    for (String name : UNSUPPORTED_SUBCOMMANDS) {
      all.add(sub(name, (s, args, out) -> out.error(unsupportedError(args[1]))));
    }
    return all;
  }

  private static ApiCommand sub(String name, ApiCommand.Handler handler) {
    return ApiCommand.of("sentinel|" + name, handler);
  }

  private static String unsupportedError(String subcommand) {
    return "ERR SENTINEL "
        + SentinelCommands.clip(subcommand, 0).toUpperCase(Locale.ROOT)
        + " is not supported: masters and replicas are defined by the topology that the"
        + " sentinels agree on";
  }

  private void view(SentinelSession session, Function<SentinelViews, ?> value) {
    ViewReply.sendValue(control, session, value);
  }

  private void getMasterAddress(SentinelSession session, String[] args, ReplyBuffer ignored) {
    control.masterAddress(
        args[2],
        ViewReply.defer(
            session,
            (address, out) -> {
              if (address.isEmpty()) {
                out.nullArray();
                return;
              }
              out.array(2);
              out.bulk(address.get().host());
              out.bulkLong(address.get().port());
            }));
  }

  /** Returns the handler of a subcommand that describes the master named by its argument. */
  private ApiCommand.Handler ofMaster(BiFunction<SentinelViews, MasterView, Object> describe) {
    return (session, args, _) -> {
      Function<SentinelViews, Object> value =
          views ->
              views.master(args[2]).map(it -> describe.apply(views, it)).orElse(UNKNOWN_MASTER);
      control.snapshot(
          Optional.of(args[2]),
          ViewReply.defer(session, (views, out) -> ViewReply.write(value.apply(views), out)));
    };
  }

  private void events(SentinelSession session, String[] args, ReplyBuffer out) {
    ViewReply.write(control.history().stream().map(HistoryEntry::fields).toList(), out);
  }

  private void failover(SentinelSession session, String[] args, ReplyBuffer ignored) {
    control.failover(args[2], ViewReply.defer(session, SentinelSubcommands::writeFailoverResult));
  }

  private static void writeFailoverResult(FailoverResult result, ReplyBuffer out) {
    switch (result) {
      case STARTED -> out.ok();
      case IN_PROGRESS -> out.error("INPROG Failover already in progress");
      case NO_GOOD_REPLICA -> out.error("NOGOODSLAVE No suitable replica to promote");
      case NO_QUORUM -> out.error("NOQUORUM No majority of the voting sentinels is running");
      case UNKNOWN_SHARD -> out.error(UNKNOWN_MASTER);
    }
  }

  private void reshard(SentinelSession session, String[] args, ReplyBuffer out) {
    boolean isDrill = args.length == 4 && args[3].equalsIgnoreCase("drill");
    if (args.length > 3 && !isDrill) {
      out.error("ERR wrong number of arguments for 'sentinel|reshard' command");
      return;
    }
    if (args[2].equalsIgnoreCase("cancel")) {
      control.cancelReshard();
      out.ok();
      return;
    }
    boolean balances = args[2].equalsIgnoreCase("balance");
    long shards = balances ? Resharding.SAME : number(args[2]);
    if (!balances && (shards < 1 || shards > Integer.MAX_VALUE)) {
      out.error("ERR SENTINEL RESHARD argument must be a number of shards, BALANCE or CANCEL");
      return;
    }
    if (isDrill) {
      control.submit(new OperatorRequest.DrillReshard((int) shards), deferReply(session));
    } else {
      control.reshard((int) shards, deferReply(session));
    }
  }

  private void placement(SentinelSession session, String[] args, ReplyBuffer out) {
    if (!args[2].equalsIgnoreCase("set")) {
      out.error("ERR SENTINEL PLACEMENT takes SET [<rule> ...]");
      return;
    }
    KeyPlacement placement;
    try {
      placement = KeyPlacement.of(List.of(args).subList(3, args.length));
    } catch (IllegalArgumentException e) {
      out.error("ERR " + e.getMessage());
      return;
    }
    control.submit(new OperatorRequest.SetPlacement(placement), deferReply(session));
  }

  private void recover(SentinelSession session, String[] args, ReplyBuffer out) {
    List<String> names = List.of(args).subList(3, args.length);
    OperatorRequest request =
        switch (args[2].toLowerCase(Locale.ROOT)) {
          case "promote" ->
              names.size() < 2
                  ? null
                  : new OperatorRequest.Promote(
                      names.get(0), names.get(1), Set.copyOf(names.subList(2, names.size())));
          case "forget" -> names.isEmpty() ? null : new OperatorRequest.Forget(Set.copyOf(names));
          case "topology" -> names.isEmpty() ? new OperatorRequest.AdoptTopology() : null;
          case "sentinels" -> names.isEmpty() ? new OperatorRequest.ForceSentinels() : null;
          case "acknowledge" -> names.isEmpty() ? new OperatorRequest.Acknowledge() : null;
          default -> null;
        };
    if (request == null) {
      out.error(
          "ERR SENTINEL RECOVER takes PROMOTE <shard> <node> [<lost-node> ...],"
              + " FORGET <node> [<node> ...], TOPOLOGY, SENTINELS or ACKNOWLEDGE");
      return;
    }
    control.submit(request, deferReply(session));
  }

  private void upgrade(SentinelSession session, String[] args, ReplyBuffer out) {
    for (UpgradeStep step : UpgradeStep.values()) {
      if (step.name().equalsIgnoreCase(args[2])) {
        control.submit(new OperatorRequest.Upgrade(step), deferReply(session));
        return;
      }
    }
    out.error("ERR SENTINEL UPGRADE takes HOLD, FINISH, DEFAULTS, REDIRECTS or SCRIPTS");
  }

  private void standby(SentinelSession session, String[] args, ReplyBuffer out) {
    Optional<SiteRequest> request = SiteRequest.parse(List.of(args).subList(2, args.length));
    Refusal refusal = request.isEmpty() ? SiteRequest.USAGE : control.requestSite(request.get());
    if (refusal == null) {
      out.ok();
    } else {
      out.error(refusal.reply());
    }
  }

  /** Returns the callback that replies with an error, or with OK if there is none. */
  private static Consumer<Optional<Refusal>> deferReply(SentinelSession session) {
    return ViewReply.defer(session, (refusal, out) -> refusal.ifPresentOrElse(out::error, out::ok));
  }

  private void leave(SentinelSession session, String[] args, ReplyBuffer out) {
    String name = args[2];
    Consumer<Optional<Refusal>> reply = deferReply(session);
    control.query(
        views -> roleOf(name, views),
        role -> {
          if (role == Role.SENTINEL) {
            control.submit(new OperatorRequest.RemoveSentinel(name), reply);
          } else if (role == Role.PROXY) {
            control.submit(new OperatorRequest.ForgetProxy(name), reply);
          } else {
            removeNode(name, reply);
          }
        });
  }

  /**
   * Returns the role to which a name refers. If a node shares the name, it refers to the node; a
   * control address is unambiguous.
   */
  private static Role roleOf(String name, SentinelViews views) {
    List<Role> roles =
        views.processes().stream()
            .filter(it -> it.name().equals(name))
            .map(ProcessView::role)
            .toList();
    boolean isVoter =
        views.group().voters().stream()
            .anyMatch(it -> it.name().equals(name) || it.control().toString().equals(name));
    if (roles.contains(Role.NODE) || !views.topology().shardsOn(name).isEmpty()) {
      return Role.NODE;
    }
    if (isVoter || roles.contains(Role.SENTINEL)) {
      return Role.SENTINEL;
    }
    return roles.contains(Role.PROXY) ? Role.PROXY : Role.NODE;
  }

  private void removeNode(String node, Consumer<Optional<Refusal>> reply) {
    control.planRemoval(
        node,
        plan -> {
          if (plan.refusal().isEmpty()) {
            control.broadcastSetting(LeavingNodes.SETTING, plan.leaving().toString());
          }
          reply.accept(plan.refusal());
        });
  }

  private void spread(SentinelSession session, String[] args, ReplyBuffer out) {
    control.spreadCopies();
    out.ok();
  }

  private void stay(SentinelSession session, String[] args, ReplyBuffer ignored) {
    ViewReply.send(
        control,
        session,
        (views, out) -> {
          if (views.leaving().incarnations().containsKey(args[2])) {
            String without = views.leaving().without(args[2]).toString();
            control.broadcastSetting(LeavingNodes.SETTING, without);
            out.ok();
          } else {
            out.error("ERR " + args[2] + " is not leaving");
          }
        });
  }

  /**
   * Answers IS-MASTER-DOWN-BY-ADDR. Unlike Redis Sentinel, it never returns a vote, because
   * elections use the control plane.
   */
  private void replyIsMasterDown(SentinelSession session, String[] args, ReplyBuffer out) {
    long port = number(args[3]);
    if (port < 0 || number(args[4]) < 0) {
      out.error("ERR value is not an integer or out of range");
      return;
    }
    view(session, views -> List.of(isDown(views, args[2], args[3]), "*", 0));
  }

  private static boolean isDown(SentinelViews views, String host, String port) {
    return views.masters().stream()
        .filter(fields -> fields.get("ip").equals(host) && fields.get("port").equals(port))
        .anyMatch(fields -> fields.get("flags").contains("s_down"));
  }

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  private void reset(SentinelSession session, String[] args, ReplyBuffer ignored) {
    view(
        session,
        views -> {
          List<String> chosen =
              views.masters().stream()
                  .map(fields -> fields.get("name"))
                  .filter(name -> Subscribers.matches(args[2], name))
                  .toList();
          control.reconnect(chosen);
          return chosen.size();
        });
  }

  private void config(SentinelSession session, String[] args, ReplyBuffer out) {
    if (!args[2].equalsIgnoreCase("get")) {
      out.error("ERR Only SENTINEL CONFIG GET <option> is supported.");
      return;
    }
    view(
        session,
        views -> {
          Map<String, String> settings = new TreeMap<>(context.identity().settings());
          settings.put(DatabaseSize.REPLICAS, Integer.toString(views.replicas()));
          return matching(settings, args);
        });
  }

  private static Map<String, String> matching(Map<String, String> settings, String[] args) {
    Map<String, String> found = new TreeMap<>();
    settings.forEach((name, value) -> {
      for (int i = 3; i < args.length; i++) {
        if (Subscribers.matches(args[i].toLowerCase(Locale.ROOT), name)) {
          found.put(name, value);
        }
      }
    });
    return found;
  }

  private void topology(SentinelSession session, String[] args, ReplyBuffer ignored) {
    TopologyReply reply =
        new TopologyReply(
            control.silentPeers(),
            context.identity().control(),
            control.backupConfig().warnings(),
            context.clockMs().getAsLong());
    view(session, reply::describe);
  }
}
