/**
 * Runs a process as a system service, with Redis's directives for logging, the pid file, {@code
 * daemonize} and {@code supervised}. Start with {@link io.vedette.runtime.service.Service}.
 */
package io.vedette.runtime.service;
