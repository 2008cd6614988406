package io.vedette.store.command;

/** The type of a client connection, by which CLIENT LIST and CLIENT KILL can filter. */
public enum ClientKind {
  NORMAL,
  MASTER,
  REPLICA,
  PUBSUB
}
