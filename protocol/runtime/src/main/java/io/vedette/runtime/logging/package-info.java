/**
 * The server log, in Redis's log format. Start with {@link io.vedette.runtime.logging.ServerLog},
 * which writes to standard output or a {@link io.vedette.runtime.logging.LogFile}, and optionally
 * to syslog ({@link io.vedette.runtime.logging.SystemLog}).
 */
package io.vedette.runtime.logging;
