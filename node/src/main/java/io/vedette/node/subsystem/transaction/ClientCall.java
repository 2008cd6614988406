package io.vedette.node.subsystem.transaction;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.TransactionRequest;
import io.vedette.store.command.Session;

/**
 * A proxy's request, with the state that its shared connection had when the request arrived.
 *
 * @param waitId names the push frame that carries the result
 * @param protocol the RESP version of the replies
 */
record ClientCall(
    Session proxy,
    long waitId,
    int database,
    int protocol,
    ConfirmPolicy policy,
    TransactionRequest request) {}
