/** Figures as Prometheus reads them. */
package io.vedette.http.metrics;
