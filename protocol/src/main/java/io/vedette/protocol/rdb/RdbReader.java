package io.vedette.protocol.rdb;

import io.vedette.protocol.rdb.error.RdbException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Parses an RDB incrementally. {@link #feed} takes bytes from a socket or file and passes each
 * complete entry to the visitor, so the caller controls how long each step of loading takes.
 *
 * <p>The reader verifies the checksum, unless it is 0 (omitted by the writer). Data that cannot be
 * loaded is rejected with a reason. The visitor may have received entries by then, and the caller
 * must discard them. Confined to one thread at a time.
 *
 * <p>Any version number is accepted. Redis and Valkey give each new encoding a new type or opcode,
 * so a newer file is readable up to the first one that is unknown here.
 */
public final class RdbReader {
  private static final String REMEDY = "; delete or convert the key on the original server";

  private final RdbInput in = new RdbInput();
  private final RdbVisitor visitor;
  private final HashTemplates templates = new HashTemplates();
  private final Slice key = new Slice();
  private final Slice value = new Slice();

  /** Captures each value's serialized bytes; null unless the visitor wants payloads. */
  private final ValueBytes valueBytes;

  private int version;
  private RdbDialect dialect = RdbDialect.REDIS;
  private long checksum;
  private long consumedBytes;
  private int itemFrom;
  private boolean checksumNext;
  private boolean complete;
  private boolean hadChecksum;

  /** Expiry that applies to the next entry. */
  private long expireAtMs = RdbFormat.NO_EXPIRY;

  /** The module that attached metadata to the next entry; null if there is none. */
  private String metadataOf;

  /** Decoder of the value that is being read. */
  private RdbDecoder decoding;

  /** The decoder of a partly read value, which resumes when more bytes arrive. */
  private RdbDecoder unfinished;

  public RdbReader(RdbVisitor visitor) {
    this.visitor = visitor;
    this.valueBytes = visitor instanceof RdbPayloadVisitor ? new ValueBytes() : null;
  }

  /**
   * Parses the next bytes.
   *
   * @return the number of bytes consumed: all, unless the RDB is now {@linkplain #isComplete
   *     complete}
   * @throws RdbException if the RDB cannot be loaded; the reader is then unusable
   */
  public int feed(byte[] bytes, int offset, int length) throws RdbException {
    if (complete) {
      return 0;
    }
    in.append(bytes, offset, length);
    while (!complete && in.hasNeededBytes()) {
      int start = in.position();
      itemFrom = start;
      try {
        item();
      } catch (RdbInput.Underflow _) {
        keepMarked(start);
        in.rollBack();
        itemFrom = in.position();
        break;
      }
      count(start, in.position());
      in.commit();
      itemFrom = in.position();
    }
    return complete ? length - (in.limit() - in.position()) : length;
  }

  private void count(int from, int to) {
    if (!complete) {
      checksum = Crc64.update(checksum, in.buffer(), from, to - from);
    }
    consumedBytes += to - from;
  }

  /** After an underflow, keeps the decoder so that it can resume from its last mark, if any. */
  private void keepMarked(int start) {
    if (in.itemStart() == start) {
      return;
    }
    count(start, in.itemStart());
    if (unfinished == null) {
      key.set(key.toByteArray(), 0, key.length());
      unfinished = decoding;
    }
    if (valueBytes != null) {
      valueBytes.keep(in, in.itemStart());
    }
  }

  /** Whether the whole RDB has been read without a checksum error. */
  public boolean isComplete() {
    return complete;
  }

  /** Returns whether some elements of a collection have been read and more are expected. */
  public boolean isInsideCollection() {
    return unfinished != null;
  }

  /** Bytes of the RDB read so far. */
  public long consumedBytes() {
    return consumedBytes;
  }

  /** Returns the read position, including the current item, for error messages. */
  public long position() {
    return consumedBytes + Math.max(0, in.position() - itemFrom);
  }

  /** Whether the RDB is {@linkplain #isComplete complete} and carried a checksum. */
  public boolean hadChecksum() {
    return hadChecksum;
  }

  private void item() throws RdbException, RdbInput.Underflow {
    if (version == 0) {
      readHeader();
      return;
    }
    if (checksumNext) {
      readChecksum();
      return;
    }
    if (unfinished != null) {
      if (valueBytes != null) {
        valueBytes.resumeAt(in.position());
      }
      emitValue(unfinished.decode(in));
      unfinished = null;
      endEntry();
      return;
    }
    int opcode = in.byte1();
    switch (opcode) {
      case RdbFormat.OPCODE_AUX -> {
        in.string(key);
        in.string(value);
        visitor.aux(key.toString(), new String(value.toByteArray(), StandardCharsets.ISO_8859_1));
      }
      case RdbFormat.OPCODE_SELECT_DB -> visitor.selectDatabase(databaseIndex(in.length()));
      case RdbFormat.OPCODE_RESIZE_DB -> visitor.sizes(in.length(), in.length());
      case RdbFormat.OPCODE_EXPIRE_MS -> expireAtMs = in.littleEndian(8);
      case RdbFormat.OPCODE_EXPIRE_SECONDS -> expireAtMs = (int) in.littleEndian(4) * 1000L;
      case RdbFormat.OPCODE_SLOT -> {
        // Skips hints: the slot number, its key count and its expiring key count.
        in.length();
        in.length();
        in.length();
      }
      // How recently and how often an entry was used is a hint for eviction only.
      case RdbFormat.OPCODE_IDLE -> in.length();
      case RdbFormat.OPCODE_FREQUENCY -> in.byte1();
      case RdbFormat.OPCODE_EOF -> endOfEntries();
      case RdbFormat.OPCODE_FUNCTION -> {
        in.string(value);
        visitor.function(value);
      }
      case RdbFormat.OPCODE_FUNCTION_EARLY ->
          throw new RdbException("Pre-release function format not supported");
      case RdbFormat.OPCODE_MODULE_AUX -> moduleAux();
      case RdbFormat.OPCODE_KEY_METADATA -> keyMetadata();
      default -> entry(opcode);
    }
  }

  private void moduleAux() throws RdbException, RdbInput.Underflow {
    String module = ModuleValue.name(in.unsigned64());
    visitor.moduleAux(module);
    if (in.unsigned64() != ModuleValue.UNSIGNED) {
      throw new RdbException(
          "Auxiliary data of module '" + module + "' has an invalid 'when' opcode");
    }
    in.unsigned64();
    ModuleValue.skip(in, value);
  }

  private void keyMetadata() throws RdbException, RdbInput.Underflow {
    if (dialect == RdbDialect.VALKEY) {
      throw new RdbException(
          "The RDB file was saved during a Valkey slot import and contains only some keys"
              + " of the imported slots");
    }
    String found = null;
    for (long classes = in.length(); classes > 0; classes--) {
      long id = in.littleEndian(ModuleValue.METADATA_ID_BYTES);
      ModuleValue.skip(in, value);
      if (ModuleValue.mayBeIgnored(id)) {
        in.markSkipped("optional metadata of module '" + ModuleValue.metadataName(id) + "'");
      } else {
        found = ModuleValue.metadataName(id);
      }
    }
    metadataOf = found;
  }

  private void readHeader() throws RdbException, RdbInput.Underflow {
    byte[] header = in.bytes(RdbFormat.HEADER_BYTES);
    if (!RdbFormat.begins(header, header.length)) {
      throw new RdbException("Wrong signature: not an RDB file");
    }
    dialect = RdbDialect.of(header);
    int number = 0;
    for (int i = dialect.magicBytes(); i < header.length; i++) {
      int digit = header[i] - '0';
      if (digit < 0 || digit > 9) {
        throw new RdbException("Invalid version number: not an RDB file");
      }
      number = number * 10 + digit;
    }
    if (number == 0) {
      throw new RdbException("Invalid version number: not an RDB file");
    }
    version = number;
  }

  private static int databaseIndex(long index) throws RdbException {
    if (index > Integer.MAX_VALUE) {
      throw new RdbException("Database index " + index + " is out of range");
    }
    return (int) index;
  }

  private void endOfEntries() {
    visitor.end();
    if (version >= RdbFormat.FIRST_VERSION_WITH_CHECKSUM) {
      checksumNext = true;
    } else {
      complete = true;
    }
  }

  private void readChecksum() throws RdbException, RdbInput.Underflow {
    long expected = in.littleEndian(RdbFormat.CHECKSUM_BYTES);
    if (expected != 0 && expected != checksum) {
      throw new RdbException(
          String.format(
              Locale.ROOT, "Wrong RDB checksum: expected %016x, got %016x", expected, checksum));
    }
    hadChecksum = expected != 0;
    complete = true;
  }

  private void entry(int typeByte) throws RdbException, RdbInput.Underflow {
    if (typeByte == RdbFormat.OPCODE_HASH_TEMPLATE && dialect == RdbDialect.REDIS) {
      templates.define(in);
      return;
    }
    if (typeByte >= RdbFormat.FIRST_OPCODE) {
      throw new RdbException("Unknown RDB opcode " + typeByte + versionSuffix());
    }
    in.string(key);
    if (metadataOf != null) {
      visitor.keyMetadata(key, metadataOf);
    }
    if (typeByte == RdbFormat.TYPE_STRING) {
      in.string(value);
      visitor.string(key, value, expireAtMs);
    } else if (HashTemplates.reads(dialect.type(typeByte))) {
      hashWithTemplate(typeByte);
    } else {
      decoding = visitor.decoder(dialect.type(typeByte));
      if (decoding == null) {
        throw unsupported(typeByte);
      }
      if (valueBytes != null) {
        valueBytes.begin(typeByte, in.position());
      }
      emitValue(decoding.decode(in));
    }
    endEntry();
  }

  private void hashWithTemplate(int typeByte) throws RdbException, RdbInput.Underflow {
    byte[] plain;
    try {
      plain = templates.convert(typeByte, in);
    } catch (RdbException e) {
      throw new RdbException(
          "Key '" + key + "' cannot be read: " + e.getMessage() + versionSuffix() + REMEDY);
    }
    RdbDecoder decoder = visitor.decoder(HashTemplates.PLAIN_TYPE);
    if (decoder == null) {
      throw unsupported(typeByte);
    }
    Object decoded = HashTemplates.decode(plain, decoder);
    if (visitor instanceof RdbPayloadVisitor payloads) {
      payloads.payload(key, DumpPayload.withFooter(plain, RdbFormat.WRITTEN_VERSION), expireAtMs);
    } else {
      visitor.value(key, decoded, expireAtMs);
    }
  }

  private void emitValue(Object decoded) throws RdbException {
    if (visitor instanceof RdbPayloadVisitor payloads) {
      valueBytes.keep(in, in.position());
      payloads.payload(key, valueBytes.payload(dialect.payloadVersion(version)), expireAtMs);
    } else {
      visitor.value(key, decoded, expireAtMs);
    }
  }

  private void endEntry() {
    for (String what : in.takeSkipped()) {
      visitor.skipped(key, what);
    }
    expireAtMs = RdbFormat.NO_EXPIRY;
    metadataOf = null;
  }

  private RdbException unsupported(int typeByte) throws RdbException, RdbInput.Underflow {
    String what =
        typeByte == RdbFormat.TYPE_MODULE
            ? "of module '" + ModuleValue.name(in.unsigned64()) + "'"
            : "of RDB type " + typeByte;
    return new RdbException(
        "Key '"
            + key
            + "' has a value "
            + what
            + ", which is not supported"
            + versionSuffix()
            + REMEDY);
  }

  private String versionSuffix() {
    return " (" + dialect.describe(version) + ")";
  }
}
