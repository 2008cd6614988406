package io.vedette.drill.restore;

import io.vedette.drill.workload.Accounts;
import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.rdb.RdbInput;
import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.rdb.packed.Listpack;
import io.vedette.protocol.rdb.packed.PackedVisitor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads one hash from an RDB file and keeps only its balance field. */
final class BalanceDecoder implements RdbDecoder, PackedVisitor {
  /** The decoded value. The text is null if the hash has no balance. */
  record Balance(String text) {}

  private static final int TYPE_TABLE = 4;
  private static final int TYPE_LISTPACK = 16;
  private static final byte[] FIELD = Accounts.BALANCE.getBytes(StandardCharsets.US_ASCII);

  private final int type;
  private final Slice element = new Slice();
  private long elementsLeft = -1;
  private boolean isAtValue;
  private boolean isAtBalance;
  private String balance;

  BalanceDecoder(int type) {
    this.type = type;
  }

  static boolean canDecode(int type) {
    return type == TYPE_TABLE || type == TYPE_LISTPACK;
  }

  @Override
  public Object decode(RdbInput in) throws RdbException, RdbInput.Underflow {
    if (type == TYPE_LISTPACK) {
      in.string(element);
      Listpack.read(element.bytes(), element.offset(), element.length(), this);
      return new Balance(balance);
    }
    if (elementsLeft < 0) {
      elementsLeft = 2 * in.length();
      in.mark();
    }
    for (; elementsLeft > 0; elementsLeft--) {
      in.string(element);
      string(element.bytes(), element.offset(), element.length());
      in.mark();
    }
    return new Balance(balance);
  }

  @Override
  public void string(byte[] bytes, int offset, int length) {
    if (isAtBalance) {
      balance = new String(bytes, offset, length, StandardCharsets.US_ASCII);
    }
    isAtBalance =
        !isAtValue && Arrays.equals(bytes, offset, offset + length, FIELD, 0, FIELD.length);
    isAtValue = !isAtValue;
  }

  @Override
  public void integer(long number) {
    byte[] text = Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    string(text, 0, text.length);
  }
}
