/**
 * The web dashboard. Every process of a cluster serves it; its data comes from a sentinel, which
 * queries the nodes.
 *
 * <p>Start with {@link io.vedette.http.dashboard.Dashboard}, which registers the routes. {@link
 * io.vedette.http.dashboard.DashboardSource} supplies the data, and {@link
 * io.vedette.http.dashboard.DashboardQueries} forwards requests to a sentinel.
 */
package io.vedette.http.dashboard;
