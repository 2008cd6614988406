package io.vedette.node.proxy.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.script.FunctionProof;
import io.vedette.node.proxy.script.ProvenFunctions;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ReplyBuffer;
import org.junit.jupiter.api.Test;

/** Tests how the masters' handshake replies decide which functions are proven. */
class ConfirmPolicyExchangeTest {
  private final ProvenFunctions functions = new ProvenFunctions();
  private final CommandBatch call = CommandBatch.wrap(CommandText.of("FCALL", "f", "0"));

  @Test
  void noFunctionIsProvenWhileAConnectedMasterDoesNotProveIt() {
    connect("$1\r\nf\r\n");
    FunctionProof proof = functions.proofOf(call, 0);
    assertThat(proof.isRevoked()).isFalse();

    ConfirmPolicyExchange other = connect("$0\r\n\r\n");
    assertThat(proof.isRevoked()).isTrue();
    assertThat(functions.proofOf(call, 0)).isNull();

    other.onDisconnected();
    assertThat(functions.proofOf(call, 0).isRevoked()).isFalse();
  }

  private ConfirmPolicyExchange connect(String functionsReply) {
    ConfirmPolicyExchange exchange = new ConfirmPolicyExchange(null, null, functions);
    for (int left = exchange.write(new ReplyBuffer()); left > 0; left--) {
      // Only the query for the slow log follows the one for functions.
      byte[] reply = ReplyBytes.ascii(left == 2 ? functionsReply : "+OK\r\n");
      assertThat(exchange.onReply(reply, 0, reply.length)).isTrue();
    }
    return exchange;
  }
}
