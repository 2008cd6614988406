package io.vedette.cluster;

/** Thrown when a reshard has been canceled because shards hold keys of other shards. */
public final class MisplacedKeysException extends ClusterException {
  private static final long serialVersionUID = 1L;

  public MisplacedKeysException() {
    super(
        "the reshard was canceled, because shards held keys of other shards. Connect their clients"
            + " to a proxy; 'vedette reshard' lists the keys that remain");
  }
}
