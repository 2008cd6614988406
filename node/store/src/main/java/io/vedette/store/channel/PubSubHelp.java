package io.vedette.store.channel;

import java.util.List;

/** The reply to PUBSUB HELP. */
public final class PubSubHelp {
  public static final List<String> LINES =
      List.of(
          "CHANNELS [<pattern>]",
          "    Return the channels that have subscribers and match <pattern> (default: all).",
          "NUMPAT",
          "    Return the number of patterns that have subscribers.",
          "NUMSUB [<channel> ...]",
          "    Return the number of subscribers of each channel, excluding pattern subscriptions.",
          "SHARDCHANNELS [<pattern>]",
          "    Return the shard channels that have subscribers and match <pattern> (default: all).",
          "SHARDNUMSUB [<shardchannel> ...]",
          "    Return the number of subscribers of each shard channel.");

  private PubSubHelp() {}
}
