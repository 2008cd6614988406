/**
 * The data formats that are exchanged between processes or stored on disk. This module describes
 * and converts data; it makes no policy decisions.
 *
 * <p>Start with {@code resp} (the client protocol) and {@code command} (the command table). The
 * other packages cover persistence ({@code aof}, {@code rdb}), replication ({@code psync}), write
 * confirmation policies ({@code confirm}) and the cluster layout ({@code slot}, {@code topology}).
 */
package io.vedette.protocol;
