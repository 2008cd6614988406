package io.vedette.node.subsystem.transaction.execution;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.TransactionRequest;
import io.vedette.store.command.Session;
import io.vedette.store.reply.NumberedCommands.Deferred;

/**
 * A proxy's request, with the state that its shared connection had when the request arrived.
 *
 * @param waitId names the push frame that carries the result
 * @param number the number that the proxy gave to the request; null if there is none
 * @param protocol the RESP version of the replies
 */
public record ClientCall(
    Session proxy,
    long waitId,
    Deferred number,
    int database,
    int protocol,
    ConfirmPolicy policy,
    TransactionRequest request) {}
