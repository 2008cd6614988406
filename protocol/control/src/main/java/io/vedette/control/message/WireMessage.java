package io.vedette.control.message;

/** A message to the control plane actor of a node or proxy. */
public interface WireMessage {}
