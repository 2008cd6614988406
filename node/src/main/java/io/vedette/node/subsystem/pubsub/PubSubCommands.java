package io.vedette.node.subsystem.pubsub;

import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;
import io.vedette.store.channel.PubSubFrames;
import io.vedette.store.channel.PubSubHelp;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.HelpText;
import io.vedette.store.command.Session;
import java.util.Collection;
import java.util.List;

/** Implements SUBSCRIBE, PUBLISH, PUBSUB and related commands. */
public final class PubSubCommands {

  private final PubSub pubSub;

  private PubSubCommands(PubSub pubSub) {
    this.pubSub = pubSub;
  }

  public static void register(Commands commands, PubSub pubSub) {
    PubSubCommands own = new PubSubCommands(pubSub);
    commands
        .register("subscribe", x -> own.subscribe(x, ChannelKind.CHANNEL))
        .register("psubscribe", x -> own.subscribe(x, ChannelKind.PATTERN))
        .register("ssubscribe", x -> own.subscribe(x, ChannelKind.SHARD_CHANNEL))
        .register("unsubscribe", x -> own.unsubscribe(x, ChannelKind.CHANNEL))
        .register("punsubscribe", x -> own.unsubscribe(x, ChannelKind.PATTERN))
        .register("sunsubscribe", x -> own.unsubscribe(x, ChannelKind.SHARD_CHANNEL))
        .register("publish", x -> own.publish(x, ChannelKind.CHANNEL))
        .register("spublish", x -> own.publish(x, ChannelKind.SHARD_CHANNEL))
        .register("pubsub|channels", x -> own.channels(x, ChannelKind.CHANNEL))
        .register("pubsub|shardchannels", x -> own.channels(x, ChannelKind.SHARD_CHANNEL))
        .register("pubsub|numsub", x -> own.subscribers(x, ChannelKind.CHANNEL))
        .register("pubsub|shardnumsub", x -> own.subscribers(x, ChannelKind.SHARD_CHANNEL))
        .register(
            "pubsub|numpat", x -> x.reply().integer(pubSub.index().names(ChannelKind.PATTERN)))
        .register("vedette|hearers", PubSubCommands::setSubscriberCount)
        .register("pubsub|help", HelpText.handler(PubSubHelp.LINES.toArray(String[]::new)));
  }

  /** Registers the commands that a replication stream can contain, for the replay of a file. */
  public static void registerWithoutSubscribers(Commands commands) {
    commands
        .register("publish", x -> x.reply().integer(0))
        .register("spublish", x -> x.reply().integer(0));
  }

  private void subscribe(Execution x, ChannelKind kind) {
    Session session = x.session();
    if (session.kind() == ClientKind.MASTER || session.kind() == ClientKind.REPLICA) {
      throw new CommandError("ERR A replication link cannot subscribe");
    }
    if (kind == ChannelKind.SHARD_CHANNEL && !x.mayBlock()) {
      throw new CommandError("ERR SSUBSCRIBE isn't allowed for a DENY BLOCKING client");
    }
    for (int i = 1; i < x.argumentCount(); i++) {
      ChannelName name = name(x, i);
      pubSub.subscribe(session, kind, name);
      PubSubFrames.subscribed(x.reply(), kind, name, session.subscriptions().reportedCount(kind));
    }
  }

  private void unsubscribe(Execution x, ChannelKind kind) {
    if (x.argumentCount() > 1) {
      for (int i = 1; i < x.argumentCount(); i++) {
        unsubscribe(x, kind, name(x, i));
      }
      return;
    }
    List<ChannelName> all = x.session().subscriptions().names(kind);
    if (all.isEmpty()) {
      int reportedSubscriptions = x.session().subscriptions().reportedCount(kind);
      PubSubFrames.unsubscribed(x.reply(), kind, null, reportedSubscriptions);
    }
    all.forEach(name -> unsubscribe(x, kind, name));
  }

  private void unsubscribe(Execution x, ChannelKind kind, ChannelName name) {
    pubSub.unsubscribe(x.session(), kind, name);
    int reportedSubscriptions = x.session().subscriptions().reportedCount(kind);
    PubSubFrames.unsubscribed(x.reply(), kind, name, reportedSubscriptions);
  }

  private void publish(Execution x, ChannelKind kind) {
    boolean isInTransaction = !x.mayBlock();
    if ((isInTransaction || pubSub.outbox().hasMessagesForOwnSlot())
        && pubSub.outbox().carries(x.session().client(), x.spec(), x.batch(), x.commandIndex())) {
      x.reply().integer(pubSub.forward(x, name(x, 1)));
      return;
    }
    boolean isNew = x.session().client().kind() != ClientKind.MASTER;
    if (pubSub.isRelayed() && kind == ChannelKind.CHANNEL && isNew) {
      pubSub.relay(x.copy(1), x.copy(2));
    }
    int receivers = pubSub.publish(kind, name(x, 1), x.bytes(), x.offset(2), x.length(2));
    x.reply().integer(receivers);
    x.replicate();
  }

  private void channels(Execution x, ChannelKind kind) {
    if (x.argumentCount() > 3) {
      throw CommandError.subcommandSyntax(x);
    }
    ChannelName pattern = x.argumentCount() == 3 ? name(x, 2) : null;
    Collection<ChannelName> found = pubSub.index().matching(kind, pattern);
    x.reply().array(found.size());
    found.forEach(name -> x.reply().bulk(name.bytes()));
  }

  private void subscribers(Execution x, ChannelKind kind) {
    x.reply().array(2 * (x.argumentCount() - 2));
    for (int i = 2; i < x.argumentCount(); i++) {
      x.reply().bulk(x.bytes(), x.offset(i), x.length(i));
      x.reply().integer(pubSub.subscriberCount(kind, name(x, i)));
    }
  }

  /** Records how many clients a proxy's subscription represents. */
  private static void setSubscriberCount(Execution x) {
    long count = x.integer(3);
    if (count < 1 || count > Integer.MAX_VALUE) {
      throw CommandError.NOT_AN_INTEGER;
    }
    for (ChannelKind kind : ChannelKind.values()) {
      if (kind.isSubscribe(x.bytes(), x.offset(2), x.length(2))) {
        x.session().subscriptions().subscriberCount(kind, name(x, 4), (int) count);
      }
    }
    x.reply().ok();
  }

  private static ChannelName name(Execution x, int argument) {
    return ChannelName.of(x.bytes(), x.offset(argument), x.length(argument));
  }
}
