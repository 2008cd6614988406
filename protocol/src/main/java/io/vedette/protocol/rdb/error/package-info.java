/** The failure that all readers of RDB data report. */
package io.vedette.protocol.rdb.error;
