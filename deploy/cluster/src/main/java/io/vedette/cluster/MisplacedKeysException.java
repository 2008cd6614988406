package io.vedette.cluster;

/** Thrown when a reshard has been canceled because shards hold keys of other shards. */
public final class MisplacedKeysException extends ClusterException {
  private static final long serialVersionUID = 1L;

  public MisplacedKeysException(String finding) {
    super(finding);
  }
}
