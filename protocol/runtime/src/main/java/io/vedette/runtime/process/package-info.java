/**
 * Process health and operating system integration. {@link io.vedette.runtime.process.Watchdog}
 * detects hung threads, {@link io.vedette.runtime.process.ProcessSignals} handles signals, {@link
 * io.vedette.runtime.process.Systemd} sends service notifications, and {@link
 * io.vedette.runtime.process.PeriodicTask} keeps recurring tasks running after an exception.
 */
package io.vedette.runtime.process;
