/**
 * The optional HTTP server of every process, for health checks, metrics and the dashboard. It runs
 * on its own thread, so it does not delay commands.
 *
 * <p>Start with {@link io.vedette.http.WebPort}. {@link io.vedette.http.WebRoutes} maps paths to
 * handlers, {@link io.vedette.http.WebConnection} serves one client, and {@link
 * io.vedette.http.WebAuthenticator} checks access.
 */
package io.vedette.http;
