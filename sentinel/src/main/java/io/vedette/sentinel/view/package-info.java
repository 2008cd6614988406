/**
 * Read-only views of a sentinel's state for the Sentinel API, metrics and the dashboard. Start with
 * {@link io.vedette.sentinel.view.SentinelViews}; {@link io.vedette.sentinel.view.CoreViews}
 * derives it.
 */
package io.vedette.sentinel.view;
