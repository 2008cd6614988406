package io.vedette.node.engine.runtime;

import io.vedette.store.command.Session;
import java.util.List;

/** A client has presented a valid certificate that names these users. It precedes its input. */
public record CertificateLogin(Session client, List<String> users) implements SubsystemMessage {}
