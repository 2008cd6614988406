/** Tests the dashboard in a real browser; see {@link io.vedette.tests.dashboard.DashboardIT}. */
package io.vedette.tests.dashboard;
