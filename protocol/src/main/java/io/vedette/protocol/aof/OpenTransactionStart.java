package io.vedette.protocol.aof;

/**
 * The start of an unfinished transaction in an AOF file. Commands after this point are held back,
 * and the file is truncated here if the transaction never completes.
 *
 * @param position the file position
 * @param blockStart the file position of the enclosing block
 */
record OpenTransactionStart(long position, long streamOffset, long blockStart) {}
