package io.vedette.drill.check;

/** A property that the chaos drill verifies. */
public enum Check {
  ATOMICITY("atomicity", "no torn transaction"),
  DURABILITY("durability", "no lost confirmed write"),
  AT_MOST_ONCE("at_most_once", "no write applied twice, no refused write applied"),
  EXACTLY_ONCE("exactly_once", "no unknown outcome when a master fails or hands over"),
  SESSION_GUARANTEES("session_guarantees", "no read from a replica goes back in time"),
  KEYS_WRITABLE("keys_writable", "every key is readable and writable at the end"),
  LOCK_TABLES("lock_tables", "no lock or commit record is left at a master"),
  COPIES_AGREE("copies_agree", "the copies of each shard agree, and their files would load"),
  RECOVERY("recovery", "the cluster recovers from every fault"),
  COVERAGE("coverage", "enough operations and faults for a verdict");

  private final String id;
  private final String description;

  Check(String id, String description) {
    this.id = id;
    this.description = description;
  }

  /** The name in JSON. */
  public String id() {
    return id;
  }

  public String description() {
    return description;
  }
}
