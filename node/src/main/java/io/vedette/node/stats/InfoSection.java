package io.vedette.node.stats;

import java.util.Locale;

/** The sections of INFO, in Redis's order. */
public enum InfoSection {
  SERVER("Server"),
  CLIENTS("Clients"),
  MEMORY("Memory"),
  PERSISTENCE("Persistence"),
  STATS("Stats"),
  REPLICATION("Replication"),
  CPU("CPU"),
  MODULES("Modules"),
  COMMANDSTATS("Commandstats"),
  ERRORSTATS("Errorstats"),
  LATENCYSTATS("Latencystats"),
  CLUSTER("Cluster"),
  KEYSPACE("Keyspace");

  private final String title;

  InfoSection(String title) {
    this.title = title;
  }

  /** Returns the section's heading. */
  public String title() {
    return title;
  }

  /** Returns the INFO argument that selects this section. */
  public String argumentName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Whether INFO shows this section only on request: by its name, or with {@code all} or {@code
   * everything}.
   */
  public boolean isOnRequest() {
    return this == COMMANDSTATS || this == LATENCYSTATS;
  }
}
